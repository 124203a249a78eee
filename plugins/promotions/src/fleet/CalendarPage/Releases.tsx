import { ReactNode } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Link, Text } from '@backstage/ui';
import {
  CalendarDay,
  PlannedRelease,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { useDeploymentHref } from '../../metrics/useDeploymentHref';
import { useFleetFilter } from '../../ui/FleetFilters/useFleetFilter';
import { usePages } from '../../data/usePages';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { LoadMore, Loading, Problem } from '../../ui';
import { Mark } from './DayMarks';
import styles from './Calendar.module.css';

/** Formats a timestamp as a time of day. */
export type Clock = (at: string) => string;

interface Props {
  day: CalendarDay;
  clock: Clock;
}

const PAGE_SIZE = 15;

/** Promotion requests that only wait for a time on this day. */
export function PlannedReleases({ day, clock }: Props) {
  const t = useTexts();
  const hrefOf = useRunHref();
  const more = day.planned - day.plannedItems.length;
  return (
    <>
      <Text as="h3" weight="bold">
        {t('calendar.plannedTitle')}
      </Text>
      <ul className={styles.releases}>
        {day.plannedItems.map(item => (
          <Release
            key={item.promotionId}
            release={item}
            href={hrefOf(item.promotionId)}
            clock={clock}
          />
        ))}
        {more > 0 && <li>{t('reach.more', { number: String(more) })}</li>}
      </ul>
    </>
  );
}

/** The day's deployments, newest first. */
export function PastReleases({ day, clock }: Props) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const hrefOf = useDeploymentHref();
  const [filter] = useFleetFilter();
  const query = { ...filter, from: day.from, to: day.to };
  const { data, error, loading, refresh, loadMore } = usePages(
    page => api.listDeployments({ ...query, ...page }),
    { key: JSON.stringify(query), size: PAGE_SIZE },
  );
  return (
    <>
      <Text as="h3" weight="bold">
        {t('calendar.releasesTitle')}
      </Text>
      {error && <Problem error={error} onRetry={refresh} />}
      {loading && <Loading heights={[20, 20]} />}
      <ul className={styles.releases}>
        {data?.items.map(item => (
          <Release
            key={item.promotionId}
            release={item}
            href={hrefOf(item)}
            clock={clock}
          >
            {item.kind === 'rollback' && (
              <Mark kind="closed">{t('calendar.rollback')}</Mark>
            )}
            {item.failure && (
              <Mark kind="failures">{t('calendar.failed')}</Mark>
            )}
          </Release>
        ))}
      </ul>
      <LoadMore label={t('calendar.loadMore')} onPress={loadMore} />
    </>
  );
}

function Release(props: {
  release: PlannedRelease;
  href?: string;
  clock: Clock;
  children?: ReactNode;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const { at, entityRef, version, stage } = props.release;
  return (
    <li>
      <time dateTime={at}>{props.clock(at)}</time>
      <Link href={props.href}>
        {t('calendar.release', {
          component: entityName(entityRef),
          version,
          stage,
        })}
      </Link>
      {props.children}
    </li>
  );
}

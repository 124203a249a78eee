import { ReactNode } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Link } from '@backstage/ui';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useEnvironmentTitle } from '../data/environmentTitles';
import { usePages } from '../data/usePages';
import { useTrainHref } from '../navigation/useTrainHref';
import { useTexts } from '../texts/useTexts';
import {
  Actor,
  Empty,
  Hint,
  LoadMore,
  LoadState,
  RelativeTime,
  Section,
  Sentence,
} from '../ui';
import { TrainBadges } from './badges';
import styles from './trains.module.css';

const PAGE_SIZE = 5;

/** Lists the trains of a System, or all of them, newest first. */
export function TrainList({
  system,
  actions,
}: {
  system?: string;
  actions?: ReactNode;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const trains = usePages(query => api.listTrains({ ...query, system }), {
    key: system,
    size: PAGE_SIZE,
  });
  const { items = [] } = trains.data ?? {};
  return (
    <Section title={t('train.nav')} actions={actions}>
      <LoadState of={trains} heights={[56, 56]} />
      {trains.data && items.length === 0 && (
        <Empty
          level="h3"
          title={t('train.empty')}
          hint={t('train.emptyHint')}
        />
      )}
      {items.length > 0 && (
        <ul className={styles.list}>
          {items.map(train => (
            <TrainRow key={train.id} train={train} />
          ))}
        </ul>
      )}
      <LoadMore label={t('train.more')} onPress={trains.loadMore} />
    </Section>
  );
}

function TrainRow({ train }: { train: Train }) {
  const t = useTexts();
  const hrefOf = useTrainHref();
  const environment = useEnvironmentTitle()(train.environment);
  return (
    <li>
      <div className={styles.titleLine}>
        <Link href={hrefOf(train.id)} weight="bold">
          {train.title}
        </Link>
        <TrainBadges train={train} />
      </div>
      {!train.closedAt && (
        <p className={styles.message}>
          <Sentence text={train.message} hasShortTimes />
        </p>
      )}
      <Hint>
        {environment} ·{' '}
        {t('train.members', {
          count: train.members.length + train.hiddenMembers,
        })}{' '}
        · <Actor actor={train.requestedBy} plain />,{' '}
        <RelativeTime at={train.createdAt} />
      </Hint>
    </li>
  );
}

import { useApi } from '@backstage/core-plugin-api';
import {
  apiLimits,
  ChangeLogEntry,
  PageQuery,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../../api';
import { useLanguage } from '../../texts/useLanguage';
import { usePages } from '../../data/usePages';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useTexts } from '../../texts/useTexts';
import { rangeText } from '../../metrics/deliveryRange';
import { errorKind } from '../../data/errorKind';
import {
  Actor,
  CsvButton,
  Empty,
  ExactTime,
  Loading,
  LoadMore,
  Problem,
  Rows,
  Section,
} from '../../ui';
import { AllowedBy, ChangeCell, Status } from './cells';
import { csvRows } from './csvRows';
import { detailsOf } from './details';
import { Filters } from './Filters';
import { useView } from './useView';

/** The browser holds an export in memory. */
const MAX_EXPORT_ROWS = 100_000;

/** Lists what changed in the environments, and who allowed it. */
export function ChangeLogPage() {
  const t = useTexts();
  const language = useLanguage();
  const api = useApi(promotionsFleetApiRef);
  const { query, span } = useView();
  const load = (page: PageQuery) => api.listChangeLog({ ...query, ...page });
  const { data, error, loading, refresh, loadMore } = usePages(load, {
    key: JSON.stringify(query),
  });
  async function exportRows() {
    const entries: ChangeLogEntry[] = [];
    let cursor: string | undefined;
    do {
      if (entries.length >= MAX_EXPORT_ROWS) {
        const limit = MAX_EXPORT_ROWS.toLocaleString(language);
        throw new Error(t('changeLog.tooMany', { limit }));
      }
      const page = await load({ limit: apiLimits.pageSize, cursor });
      entries.push(...page.items);
      cursor = page.nextCursor;
    } while (cursor);
    return csvRows(t, entries);
  }

  if (errorKind(error) === 'notAllowed') {
    return (
      <Empty
        title={t('problem.notAllowedTitle')}
        hint={t('changeLog.denied')}
      />
    );
  }
  return (
    <Section
      title={t('changeLog.title')}
      note={
        span.from < span.to &&
        t('delivery.inUtc', { days: rangeText(span, language) })
      }
      actions={<CsvButton name="change-log" rows={exportRows} />}
    >
      <Filters />
      {loading && <Loading heights={[320]} />}
      {data && <Entries entries={data.items} />}
      {error && <Problem error={error} onRetry={refresh} />}
      <LoadMore label={t('changeLog.more')} onPress={loadMore} />
    </Section>
  );
}

function Entries({ entries }: { entries: ChangeLogEntry[] }) {
  const t = useTexts();
  const titleOf = useEnvironmentTitle();
  if (entries.length === 0) {
    return (
      <Empty title={t('changeLog.empty')} hint={t('changeLog.emptyHint')} />
    );
  }
  return (
    <Rows
      rows={entries}
      keyOf={entry => entry.id}
      columns={[
        {
          heading: t('changeLog.column.change'),
          cell: entry => <ChangeCell entry={entry} />,
        },
        {
          heading: t('changeLog.column.at'),
          cell: entry => (
            <small>
              <ExactTime at={entry.at} />
            </small>
          ),
        },
        {
          heading: t('changeLog.column.environment'),
          cell: ({ environments }) =>
            environments.map(titleOf).join(', ') ||
            t('changeLog.allEnvironments'),
        },
        {
          heading: t('changeLog.column.actor'),
          cell: ({ actor, author }) =>
            actor ? (
              <Actor actor={actor} />
            ) : (
              (author ?? t('changeLog.unknownActor'))
            ),
        },
        {
          heading: t('changeLog.column.allowedBy'),
          cell: entry => <AllowedBy entry={entry} />,
        },
        {
          heading: t('changeLog.column.outcome'),
          cell: entry => <Status entry={entry} />,
        },
      ]}
      detailsOf={entry => detailsOf(t, entry)}
    />
  );
}

import { useAction } from '../../hooks/useAction';
import { useQueryParams } from '../../hooks/useQueryParams';
import { useMatrix } from '../../hooks/useMatrix';
import { useRowSelection } from '../../hooks/useRowSelection';
import { useTexts } from '../../hooks/useTexts';
import { matrixQueryIn } from '../../lib/matrix/query';
import { toCsvRows } from '../../lib/matrix/rows';
import {
  ActionError,
  CsvButton,
  Empty,
  Loading,
  Notice,
  Problem,
  Section,
} from '../common';
import { Grouping, MatrixFilters, NameSearch } from './controls';
import { MatrixGrid } from './MatrixGrid';
import { SavedViews } from './SavedViews';
import { SelectionBar } from './SelectionBar';

/** Shows the deployed versions of all readable pipelines by environment. */
export function MatrixPage() {
  const t = useTexts();
  const [params] = useQueryParams();
  const query = matrixQueryIn(params);
  const { order, ...filter } = query;
  const { data, error, loading, refresh, onVisibleRangeChange, loadAll } =
    useMatrix(query);
  const { selected, select, clear } = useRowSelection(JSON.stringify(filter));
  const selecting = useAction();
  const count = data?.rows.length ?? 0;
  const note = data?.more
    ? t('matrix.countSoFar', { number: String(count) })
    : t('matrix.count', { count });
  return (
    <Section
      title={t('matrix.title')}
      note={<span aria-live="polite">{data && note}</span>}
      actions={
        <>
          <NameSearch />
          <Grouping order={order} />
          <SavedViews />
          <CsvButton
            name="what-runs-where"
            rows={async () => toCsvRows(await loadAll())}
          />
        </>
      }
    >
      <MatrixFilters state={query.state} />
      {!data &&
        (error ? (
          <Problem error={error} onRetry={refresh} />
        ) : (
          <Loading heights={[40, 64, 64, 64]} />
        ))}
      <ActionError error={data && error} title={t('matrix.stale')} />
      <ActionError error={selecting.error} title={t('matrix.selectFailed')} />
      {data?.catchingUp && (
        <Notice tone="info">{t('matrix.catchingUp')}</Notice>
      )}
      {data &&
        count === 0 &&
        !loading &&
        !data.catchingUp &&
        (Object.values(filter).some(Boolean) ? (
          <Empty
            level="h3"
            title={t('matrix.noMatch')}
            hint={t('matrix.noMatchHint')}
          />
        ) : (
          <Empty
            level="h3"
            title={t('pipelines.empty')}
            hint={t('pipelines.emptyHint')}
          />
        ))}
      {data && count > 0 && (
        <MatrixGrid
          key={data.key}
          matrix={data}
          isBusy={loading}
          selected={selected}
          onSelect={select}
          onSelectAll={all =>
            all
              ? selecting.run(async () => select(await loadAll(), true))
              : clear()
          }
          onVisibleRangeChange={onVisibleRangeChange}
        />
      )}
      {(selected.size > 0 || selecting.busy) && (
        <SelectionBar
          rows={[...selected.values()]}
          isBusy={selecting.busy}
          onClear={clear}
          onDone={refresh}
        />
      )}
    </Section>
  );
}

import { useMemo, useState } from 'react';
import { Button } from '@backstage/ui';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import {
  MatrixQuery,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { useAction } from '../../data/useAction';
import { useQueryParams } from '../../navigation/useQueryParams';
import { useMatrix } from './useMatrix';
import { useRowSelection } from './useRowSelection';
import { useTexts } from '../../texts/useTexts';
import { foldColumns, rareColumns } from './columns';
import { PHONE } from './layout';
import { toCsvRows } from './rows';
import { ActionError, CsvButton, Empty, LoadState, Notice } from '../../ui';
import { CellPromotion } from './CellPromotion';
import { Grouping, MatrixFilters } from './controls';
import { MatrixGrid } from './MatrixGrid';
import { SavedViews } from './SavedViews';
import { SelectionBar } from './SelectionBar';
import { placeUnassignedStages } from './usualEnvironments';
import styles from './MatrixPage.module.css';

/** Shows the deployed versions of all readable pipelines by environment. */
export function MatrixPage({
  query,
  matrix,
  hasFilters = true,
}: {
  query: MatrixQuery;
  matrix: ReturnType<typeof useMatrix>;
  /**
   * False if the embedding page sets the query, so that the user cannot filter
   * the rows.
   */
  hasFilters?: boolean;
}) {
  const t = useTexts();
  const [params, change] = useQueryParams();
  // A search keeps the selection, so that a user can find and select one row after another.
  const { order, name: _search, ...filter } = query;
  const { data: loaded, loading, refresh, loadAll } = matrix;
  const { selected, select, clear } = useRowSelection(JSON.stringify(filter));
  const selecting = useAction();
  const [promoting, setPromoting] = useState<{
    row: MatrixRow;
    stage: string;
  }>();
  const isPhone = useMediaQuery(PHONE, { noSsr: true });
  // Phones have no columns, and selected environments are never folded.
  const data = useMemo(
    () =>
      loaded && !isPhone
        ? { ...loaded, ...placeUnassignedStages(loaded) }
        : loaded,
    [loaded, isPhone],
  );
  const canFold = hasFilters && !isPhone && !query.environment;
  const rare = useMemo(
    () => (data && canFold ? rareColumns(data.rows, data.columns) : []),
    [data, canFold],
  );
  const showsAll = params.get('columns') === 'all';
  const other = t('matrix.otherColumn');
  const columns = useMemo(
    () => (data ? foldColumns(data, showsAll ? [] : rare, other) : []),
    [data, showsAll, rare, other],
  );
  const count = data?.rows.length ?? 0;
  const note = data?.more
    ? t('matrix.countSoFar', { number: String(count) })
    : t('matrix.count', { count });
  return (
    <>
      {hasFilters && (
        <MatrixFilters
          state={query.state}
          settings={
            <>
              <Grouping order={order} />
              {rare.length > 0 && (
                <Button
                  variant="tertiary"
                  onPress={() => change({ columns: !showsAll && 'all' })}
                >
                  {t(showsAll ? 'matrix.foldColumns' : 'matrix.allColumns')}
                </Button>
              )}
            </>
          }
        >
          <span aria-live="polite" className={styles.count}>
            {data && note}
          </span>
          <SavedViews />
          <CsvButton
            name="what-runs-where"
            rows={async () => toCsvRows(await loadAll())}
          />
        </MatrixFilters>
      )}
      <LoadState of={matrix} heights={[40, 64, 64, 64]} />
      <ActionError error={selecting.error} title={t('matrix.selectFailed')} />
      {data?.catchingUp && (
        <Notice tone="info">{t('matrix.catchingUp')}</Notice>
      )}
      {matrix.isEmpty && (
        <Empty title={t('matrix.noMatch')} hint={t('matrix.noMatchHint')} />
      )}
      {data && count > 0 && (
        <MatrixGrid
          key={data.key}
          matrix={{ ...data, columns }}
          isPhone={isPhone}
          onPromote={setPromoting}
          isBusy={loading}
          selected={selected}
          onSelect={select}
          onSelectAll={all =>
            all
              ? selecting.run(async () => select(await loadAll(), true))
              : clear()
          }
          onVisibleRangeChange={matrix.onVisibleRangeChange}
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
      {promoting && (
        <CellPromotion
          {...promoting}
          onClose={() => setPromoting(undefined)}
          onDone={refresh}
        />
      )}
    </>
  );
}

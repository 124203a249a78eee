import { useState } from 'react';
import { Button, Checkbox, Link } from '@backstage/ui';
import { BulkRow } from '@promotions/backstage-plugin-promotions-common';
import {
  memberDecisions,
  warningMessage,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { BulkResult } from './useBulkRun';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { isPossible } from './bulk';
import { useComponentName } from '../../data/useComponentName';
import { FreezeNotices, RowMessage } from './RowMessage';
import { CommitsFold } from '../../promotion/Changes';
import { Hint, StatusBadge, TableHead, useActorName } from '../../ui';
import tables from '../../ui/table.module.css';
import styles from './Bulk.module.css';
import { isInProgress } from './useFollowedResults';

const PAGE_SIZE = 100;

/** In display order: rows that need attention come first. */
const TONES = {
  failed: 'danger',
  refused: 'warning',
  request: 'waiting',
  go: 'met',
  running: 'info',
  done: 'met',
  succeeded: 'success',
  leftOut: 'neutral',
  nothing: 'neutral',
} as const;

type State = keyof typeof TONES;

const STATES = Object.keys(TONES) as State[];

/**
 * Returns the state of a row's result. A promotion follows its release,
 * including deployment and tests. Other actions are finished when their API
 * request returns.
 */
function stateOf(result: BulkResult | undefined): State | undefined {
  const { promotion } = result ?? {};
  if (!promotion) {
    return result?.state;
  }
  if (isInProgress(promotion)) {
    return promotion.phase === 'Pending' ? 'request' : 'running';
  }
  return promotion.outcome?.state === 'Succeeded' ? 'succeeded' : 'failed';
}

export function BulkRows(props: {
  rows: BulkRow[];
  results: ReadonlyMap<BulkRow, BulkResult>;
  busy: boolean;
  excluded: BulkRow[];
  onExcludedChange(rows: BulkRow[]): void;
}) {
  const { rows, results, excluded } = props;
  const t = useTexts();
  const [shown, setShown] = useState(PAGE_SIZE);
  const lines = rows
    .map((row, key) => {
      const result = results.get(row);
      const state: State = excluded.includes(row)
        ? 'leftOut'
        : (stateOf(result) ?? row.offer);
      const rank = STATES.indexOf(
        result?.state === 'failed' ? 'failed' : row.offer,
      );
      return { key, rank, row, result, state };
    })
    .sort((a, b) => a.rank - b.rank);
  if (rows.length === 0) {
    return <Hint>{t('bulk.none')}</Hint>;
  }
  return (
    <>
      <div role="status" aria-busy={props.busy} className={styles.line}>
        {STATES.map(state => {
          const { length } = lines.filter(line => line.state === state);
          return (
            length > 0 && (
              <StatusBadge key={state} tone={TONES[state]}>
                {t('bulk.counted', {
                  state: t(`bulk.state.${state}`),
                  number: String(length),
                })}
              </StatusBadge>
            )
          );
        })}
      </div>
      <FreezeNotices rows={rows} />
      <table className={tables.table}>
        <TableHead
          headings={[
            t('bulk.component'),
            t('bulk.stage'),
            t('bulk.version'),
            t('bulk.decision'),
          ]}
        />
        <tbody>
          {lines.slice(0, shown).map(({ key, row, result, state }) => (
            <Line
              key={key}
              row={row}
              result={result}
              state={state}
              busy={props.busy}
              onInclude={include =>
                props.onExcludedChange(
                  include
                    ? excluded.filter(it => it !== row)
                    : [...excluded, row],
                )
              }
            />
          ))}
        </tbody>
      </table>
      {rows.length > shown && (
        <Button variant="secondary" onPress={() => setShown(shown + PAGE_SIZE)}>
          {t('bulk.more', { number: String(rows.length - shown) })}
        </Button>
      )}
    </>
  );
}

/** Links open in a new tab, because navigating would discard the results. */
function Line(props: {
  row: BulkRow;
  result?: BulkResult;
  state: State;
  busy: boolean;
  onInclude(include: boolean): void;
}) {
  const { row, result, state } = props;
  const { pipeline, stage, freight, gates } = row;
  const replaced = row.actual ?? row.replaces?.version;
  // Omit the replaced version if it equals the new one. That happens when a
  // rollback follows a promotion that failed partway, because the earlier
  // version is still current.
  const running = replaced === freight?.version ? undefined : replaced;
  const t = useTexts();
  const hrefOf = usePipelineHref();
  const runHref = useRunHref();
  const actorName = useActorName();
  const name = useComponentName()(pipeline);
  const warnings = [
    row.decision?.overwrites,
    ...(row.decision ? memberDecisions(row.decision) : [])
      .flatMap(own => own.warnings ?? [])
      .map(warning => warningMessage(warning, actorName)),
    ...(row.decision ? memberDecisions(row.decision) : [])
      .flatMap(own => own.notes ?? [])
      .map(note => note.message),
  ].filter(Boolean);
  return (
    <tr>
      <th scope="row">
        <div className={styles.name}>
          <Checkbox
            aria-label={t('bulk.include', {
              name: [name, stage, freight?.version].filter(Boolean).join(' '),
            })}
            isSelected={isPossible(row) && state !== 'leftOut'}
            isDisabled={
              props.busy || !isPossible(row) || result?.state === 'done'
            }
            onChange={props.onInclude}
          />
          <Link href={hrefOf(pipeline, stage ? { stage } : {})} target="_blank">
            {name}
          </Link>
        </div>
      </th>
      <td>{stage ?? (freight && t('bulk.allStages'))}</td>
      <td>
        {running}
        {running && freight && ' → '}
        <strong>{freight?.version}</strong>
        {gates && stage && freight && (
          <CommitsFold
            pipelineId={pipeline.id}
            stage={stage}
            freight={freight.id}
          />
        )}
      </td>
      <td className={styles.decision}>
        <StatusBadge plain tone={TONES[state]}>
          {t(`bulk.state.${state}`)}
        </StatusBadge>
        <RowMessage row={row} result={result} />
        {warnings.length > 0 && (
          <div>
            <StatusBadge plain tone="warning">
              {warnings.join(' ')}
            </StatusBadge>
          </div>
        )}
        {result?.promotion && (
          <div>
            <Link
              href={runHref(result.promotion.id)}
              target="_blank"
              variant="body-small"
            >
              {t(
                result.promotion.phase === 'Pending'
                  ? 'bulk.pending'
                  : 'bulk.started',
              )}
            </Link>
          </div>
        )}
      </td>
    </tr>
  );
}

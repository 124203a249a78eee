import { FormEvent, useEffect, useId, useRef, useState } from 'react';
import { Button, TextField } from '@backstage/ui';
import {
  apiLimits,
  BulkRow,
} from '@promotions/backstage-plugin-promotions-common';
import { hasLanded } from '@promotions/backstage-plugin-promotions-common/pages';
import { useBulkPlan } from './useBulkPlan';
import { useBulkRun } from './useBulkRun';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useTexts } from '../../texts/useTexts';
import { BulkTask, isPossible } from './bulk';
import { Dialog, Hint, Problem } from '../../ui';
import { BulkRows } from './BulkRows';
import shared from '../../ui/shared.module.css';
import styles from './Bulk.module.css';
import { useFollowedResults } from './useFollowedResults';

/** Previews the decision for each row, then shows the results. */
export function BulkDialog(props: {
  task: BulkTask;
  onClose(): void;
  /** Called after `onClose` if any action was attempted. */
  onDone(): void;
  /** Replaces the dialog with the rollback of what it has changed. */
  onRollBack?(task: BulkTask): void;
}) {
  const { task } = props;
  const t = useTexts();
  const titleOf = useEnvironmentTitle();
  const formId = useId();
  const { rows, progress, error, retry } = useBulkPlan(task);
  const { busy, results: submitted, start, stop } = useBulkRun(task.action);
  const results = useFollowedResults(submitted);
  const changed = [...results.values()]
    .flatMap(it => it.promotion ?? [])
    .filter(hasLanded);
  const undo = task.action === 'promote' &&
    'environment' in task &&
    changed.length > 0 && {
      action: 'rollBack' as const,
      environment: task.environment,
      pipeline: [...new Set(changed.map(it => it.pipelineId))],
      undoes: changed,
    };
  const [excluded, setExcluded] = useState<BulkRow[]>([]);
  const [reason, setReason] = useState('');
  const selectedRows = (rows ?? [])
    .filter(isPossible)
    .filter(row => !excluded.includes(row));
  const open = selectedRows.filter(row => results.get(row)?.state !== 'done');
  const attempted = selectedRows.filter(row => results.has(row)).length;
  const needsReason = task.action === 'reject';
  const action = t(`bulk.action.${task.action}`);
  const number = String(open.length);
  const closeLabel = results.size > 0 ? t('bulk.close') : t('bulk.cancel');

  // Receives focus, because the submit button disappears after the last row.
  const closeButton = useRef<HTMLButtonElement>(null);
  const isFinished = results.size > 0 && open.length === 0;
  useEffect(() => {
    if (isFinished) {
      closeButton.current?.focus();
    }
  }, [isFinished]);

  const close = () => {
    props.onClose();
    if (results.size > 0) {
      props.onDone();
    }
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    start(open, reason.trim());
  };

  return (
    <Dialog
      title={
        'search' in task
          ? t('bulk.everywhere', { action })
          : t('bulk.inEnvironment', {
              action,
              environment: titleOf(task.environment),
            })
      }
      width={900}
      isDismissable={false}
      onClose={busy ? stop : close}
      closeLabel={busy ? t('bulk.stop') : closeLabel}
      closeButton={{ ref: closeButton }}
      aside={
        undo &&
        !busy && (
          <Button
            variant="tertiary"
            onPress={() => {
              props.onDone();
              props.onRollBack?.(undo);
            }}
          >
            {t('bulk.confirm', {
              action: t('bulk.action.rollBack'),
              number: String(changed.length),
            })}
          </Button>
        )
      }
      actions={
        open.length > 0 && (
          <Button type="submit" form={formId} isPending={busy}>
            {attempted === selectedRows.length
              ? t('bulk.again', { number })
              : t('bulk.confirm', { action, number })}
          </Button>
        )
      }
    >
      <form id={formId} className={shared.stack} onSubmit={submit}>
        {'search' in task && <strong>{task.search}</strong>}
        <Hint>{t(`bulk.help.${task.action}`)}</Hint>
        {error && <Problem error={error} onRetry={retry} />}
        {!rows && !error && (
          <Progress label={t('bulk.deciding')} {...progress} />
        )}
        {rows?.some(isPossible) && (
          <TextField
            label={t('bulk.reason')}
            value={reason}
            onChange={setReason}
            maxLength={apiLimits.reason}
            isReadOnly={busy || results.size > 0}
            isRequired={needsReason}
            validate={value =>
              needsReason && !value.trim() ? t('dialog.reasonNeeded') : null
            }
          />
        )}
        {busy && (
          <Progress
            label={t('bulk.progress')}
            done={attempted}
            total={selectedRows.length}
          />
        )}
        {busy && <Hint>{t('bulk.stay')}</Hint>}
        {rows && (
          <BulkRows
            rows={rows}
            results={results}
            busy={busy}
            excluded={excluded}
            onExcludedChange={setExcluded}
          />
        )}
      </form>
    </Dialog>
  );
}

function Progress(props: { label: string; done?: number; total?: number }) {
  const { label, done, total } = props;
  const t = useTexts();
  return (
    <div className={styles.line}>
      <span>{label}</span>
      <progress aria-label={label} value={done} max={total} />
      {total && t('bulk.of', { done: String(done), total: String(total) })}
    </div>
  );
}

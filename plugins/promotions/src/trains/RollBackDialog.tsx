import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, Checkbox, TextField } from '@backstage/ui';
import {
  apiLimits,
  Train,
  TrainPlanRow,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useAction } from '../data/useAction';
import { usePolling } from '../data/usePolling';
import { useTexts } from '../texts/useTexts';
import { ActionError, Dialog, Hint, LoadState, Rows } from '../ui';
import { RowHeading, RowStatus, useRowName } from './planColumns';
import { useOpenTrain } from './useOpenTrain';
import { VersionChange } from './versions';
import shared from '../ui/shared.module.css';

const POLL_INTERVAL_MS = 5_000;

/** Previews the rollback of a train, and requests it. */
export function RollBackDialog({
  train,
  onClose,
}: {
  train: Train;
  onClose(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const nameOf = useRowName();
  const openTrain = useOpenTrain();
  const preview = usePolling({
    key: train.id,
    load: () => api.previewTrainRollback(train.id),
    interval: POLL_INTERVAL_MS,
  });
  const { busy, error, run } = useAction();
  const [leaveOut, setLeaveOut] = useState<string[]>([]);
  const [marks, setMarks] = useState<Record<string, boolean>>({});
  const [reason, setReason] = useState('');
  const rows = preview.data?.rows ?? [];
  const isIncluded = (row: TrainPlanRow) =>
    row.status === 'member' && !leaveOut.includes(row.id);
  const isMarked = (row: TrainPlanRow) =>
    isIncluded(row) && (marks[row.id] ?? row.hasFailed ?? false);
  const count = rows.filter(isIncluded).length;
  const submit = () =>
    run(async () => {
      const undo = await api.rollBackTrain(train.id, {
        reason: reason.trim() || undefined,
        leaveOut,
        mark: rows.filter(isMarked).map(it => it.id),
      });
      openTrain(undo.id);
    });
  const heading = (row: TrainPlanRow) => (
    <RowHeading
      row={row}
      isIncluded={isIncluded(row)}
      isDisabled={row.status !== 'member'}
      onChange={includes =>
        setLeaveOut(
          includes
            ? leaveOut.filter(id => id !== row.id)
            : [...leaveOut, row.id],
        )
      }
    />
  );
  const mark = (row: TrainPlanRow) =>
    isIncluded(row) && (
      <Checkbox
        aria-label={t('train.rollBack.markOf', { name: nameOf(row) })}
        isSelected={isMarked(row)}
        onChange={value => setMarks({ ...marks, [row.id]: value })}
      />
    );
  return (
    <Dialog
      title={t('train.rollBack.title', { title: train.title })}
      width={860}
      busy={busy}
      onClose={onClose}
      closeLabel={t('train.cancel')}
      actions={
        <Button
          destructive
          isPending={busy}
          isDisabled={count === 0}
          onPress={submit}
        >
          {t('train.rollBack.submit', { number: String(count) })}
        </Button>
      }
    >
      <div className={shared.stack}>
        <Hint>{t('train.rollBack.help')}</Hint>
        <LoadState of={preview} heights={[40, 40, 40]} />
        {preview.data && (
          <Rows
            rows={rows}
            keyOf={row => row.id}
            columns={[
              { heading: t('train.compose.component'), cell: heading },
              {
                heading: t('train.compose.version'),
                cell: row =>
                  row.freight.length > 0 && <VersionChange {...row} />,
              },
              { heading: t('train.compose.wave'), cell: row => row.wave },
              {
                heading: t('train.compose.status'),
                cell: row => <RowStatus row={row} />,
              },
              { heading: t('train.rollBack.mark'), cell: mark },
            ]}
          />
        )}
        <TextField
          label={t('train.reason')}
          value={reason}
          onChange={setReason}
          maxLength={apiLimits.reason}
        />
        <ActionError error={error} title={t('train.failed')} />
      </div>
    </Dialog>
  );
}

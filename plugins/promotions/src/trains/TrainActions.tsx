import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useTexts } from '../texts/useTexts';
import { ConfirmButton } from '../ui';
import { ApproveDialog } from './ApproveDialog';
import { MemberTask } from './ContinueDialog';
import { NewTrainDialog } from './NewTrainDialog';
import { NotesDialog } from './NotesDialog';
import { RollBackDialog } from './RollBackDialog';
import styles from './trains.module.css';

/**
 * Returns the action that resumes a stopped train, if the user may take it on
 * every member that has stopped the train.
 */
function findRemedy({
  state,
  members,
  waitsFor,
}: Train): MemberTask | undefined {
  const stopping = members.filter(
    it => state === 'stopped' && waitsFor.includes(it.id),
  );
  const action = (['retry', 'goOn'] as const).find(
    it =>
      stopping.length > 0 &&
      stopping.every(member => member.actions.includes(it)),
  );
  return action && { action, members: stopping };
}

/** The actions on a whole train, of which at most one is primary. */
export function TrainActions(props: {
  train: Train;
  onTask(task: MemberTask): void;
  onChanged(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const { train, onChanged } = props;
  const { onward = [] } = train;
  const [dialog, setDialog] = useState<
    'approve' | 'rollBack' | 'notes' | 'onward'
  >();
  const close = () => setDialog(undefined);
  const remedy = findRemedy(train);
  const mayApprove = train.members.some(it => it.actions.includes('approve'));
  return (
    <div className={styles.actions}>
      {!train.undoOf && (
        <Button variant="tertiary" onPress={() => setDialog('notes')}>
          {t('train.notes.label')}
        </Button>
      )}
      {train.actions.includes('withdraw') && (
        <ConfirmButton
          label={t('train.withdraw.label')}
          title={t('train.withdraw.title', { title: train.title })}
          help={t('train.withdraw.help')}
          keep={t('train.withdraw.keep')}
          confirm={t('train.withdraw.label')}
          failed={t('train.failed')}
          act={() => api.withdrawTrain(train.id)}
          onDone={onChanged}
        />
      )}
      {train.actions.includes('rollBack') && (
        <Button variant="secondary" onPress={() => setDialog('rollBack')}>
          {t('train.rollBack.label')}
        </Button>
      )}
      {mayApprove && (
        <Button
          variant={remedy ? 'secondary' : 'primary'}
          onPress={() => setDialog('approve')}
        >
          {t('train.approve.open')}
        </Button>
      )}
      {remedy && (
        <Button onPress={() => props.onTask(remedy)}>
          {t(`train.action.${remedy.action}`)}
        </Button>
      )}
      {onward.length > 0 && (
        <Button onPress={() => setDialog('onward')}>
          {t('train.compose.onward')}
        </Button>
      )}
      {dialog === 'approve' && (
        <ApproveDialog train={train} onClose={close} onChanged={onChanged} />
      )}
      {dialog === 'rollBack' && (
        <RollBackDialog train={train} onClose={close} />
      )}
      {dialog === 'notes' && <NotesDialog train={train} onClose={close} />}
      {dialog === 'onward' && (
        <NewTrainDialog
          scope={{ continues: train.id }}
          environments={onward}
          environment={onward[0]}
          onClose={close}
        />
      )}
    </div>
  );
}

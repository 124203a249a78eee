import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button, TextField } from '@backstage/ui';
import {
  apiLimits,
  Train,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useAction } from '../data/useAction';
import { useTexts } from '../texts/useTexts';
import { ActionError, Dialog, Hint, Section, Sentence } from '../ui';
import { MemberChanges } from './MemberChanges';
import { useRowName } from './planColumns';
import { VersionChange } from './versions';
import shared from '../ui/shared.module.css';

/**
 * Shows the members that the user may approve. The decision applies to the
 * members and plans as they were when the dialog opened.
 */
export function ApproveDialog(props: {
  train: Train;
  onClose(): void;
  onChanged(): void;
}) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const nameOf = useRowName();
  const [train] = useState(props.train);
  const [comment, setComment] = useState('');
  const { busy, error, run } = useAction();
  const own = train.members.filter(it => it.actions.includes('approve'));
  const others = train.members.filter(
    it => it.state === 'needsApproval' && !own.includes(it),
  );
  const decide = async (decision: 'approve' | 'reject') => {
    const members = own.map(({ id, promotionId = '', plan = '' }) => ({
      id,
      promotionId,
      plan,
    }));
    const isDone = await run(() =>
      api.approveTrain(train.id, {
        members,
        decision,
        comment: comment.trim() || undefined,
      }),
    );
    props.onChanged();
    if (isDone) {
      props.onClose();
    }
  };
  return (
    <Dialog
      title={t('train.approve.title', { title: train.title })}
      width={760}
      busy={busy}
      onClose={props.onClose}
      closeLabel={t('train.cancel')}
      actions={
        <>
          <Button
            variant="secondary"
            destructive
            isDisabled={busy}
            onPress={() => decide('reject')}
          >
            {t('train.approve.reject')}
          </Button>
          <Button isPending={busy} onPress={() => decide('approve')}>
            {t('train.approve.submit', { number: String(own.length) })}
          </Button>
        </>
      }
    >
      <div className={shared.stack}>
        <Hint>
          {t('train.approve.help')}{' '}
          {others.length > 0 &&
            t('train.approve.others', { names: others.map(nameOf).join(', ') })}
        </Hint>
        {own.map(member => (
          <Section
            key={member.id}
            level="h3"
            title={nameOf(member)}
            actions={<VersionChange {...member} />}
          >
            <Hint>
              <Sentence text={member.message ?? ''} />
            </Hint>
            <MemberChanges member={member} hasStarted={false} />
          </Section>
        ))}
        <TextField
          label={t('train.approve.comment')}
          value={comment}
          onChange={setComment}
          maxLength={apiLimits.reason}
        />
        <ActionError error={error} title={t('train.failed')} />
      </div>
    </Dialog>
  );
}

import { useState } from 'react';
import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import {
  ContinueTrainRequest,
  TrainMember,
} from '@promotions/backstage-plugin-promotions-common';
import { promotionsFleetApiRef } from '../api';
import { useAction } from '../data/useAction';
import { useTexts } from '../texts/useTexts';
import { ActionError, Dialog, Hint, Sentence } from '../ui';
import { useRowName } from './planColumns';
import { VersionSelects } from './versions';
import shared from '../ui/shared.module.css';

export interface MemberTask {
  action: ContinueTrainRequest['members'][number]['action'];
  members: TrainMember[];
}

/**
 * Confirms an action on members of a train: retry them, replace their versions,
 * leave them out, or let later waves start without waiting for them.
 */
export function ContinueDialog(
  props: MemberTask & { trainId: string; onClose(): void; onChanged(): void },
) {
  const t = useTexts();
  const api = useApi(promotionsFleetApiRef);
  const nameOf = useRowName();
  const { action, members } = props;
  const [fix, setFix] = useState<string[]>([]);
  const { busy, error, run } = useAction();
  const label = t(`train.action.${action}`);
  const name = members.map(nameOf).join(', ');
  const [{ choices = [], freight, replaces }] = members;
  const fixes = choices.filter(
    ({ id }) => ![...freight, ...replaces].some(it => it.id === id),
  );
  const isReplacing = action === 'replace';
  const submit = async () => {
    const request = {
      members: members.map(({ id, plan }) => ({
        id,
        action,
        ...(isReplacing ? { freight: fix } : { plan }),
      })),
    };
    const isDone = await run(() => api.continueTrain(props.trainId, request));
    props.onChanged();
    if (isDone) {
      props.onClose();
    }
  };
  return (
    <Dialog
      title={t('train.action.of', { action: label, name })}
      width={520}
      busy={busy}
      onClose={props.onClose}
      closeLabel={t('train.cancel')}
      actions={
        <Button
          isPending={busy}
          isDisabled={isReplacing && fix.length === 0}
          onPress={submit}
        >
          {label}
        </Button>
      }
    >
      <div className={shared.stack}>
        <span>{t(`train.confirm.${action}`)}</span>
        {!isReplacing &&
          members.map(({ id, message = '' }) => (
            <Hint key={id}>
              <Sentence text={message} />
            </Hint>
          ))}
        {isReplacing && (
          <VersionSelects
            name={name}
            choices={fixes}
            selected={fix}
            onChange={setFix}
          />
        )}
        {isReplacing && fixes.length === 0 && (
          <Hint>{t('train.confirm.noChoice')}</Hint>
        )}
        <ActionError error={error} title={t('train.failed')} />
      </div>
    </Dialog>
  );
}

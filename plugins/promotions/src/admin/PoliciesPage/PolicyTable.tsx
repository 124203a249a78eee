import { ReactNode } from 'react';
import { Policy } from '@promotions/backstage-plugin-promotions-common';
import {
  DEFAULT_ROLLBACK_TRIGGERS,
  ROLLBACK_TRIGGERS,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';
import { durationText } from '../../model/time';
import { Hint, Rows, Warnings } from '../../ui';
import { GateText } from '../../promotion/Gates';
import { RuleSource, ScopeFacts } from '../ScopeFacts';

/** One row per policy, with its scope, its effect and its actions. */
export function PolicyTable(props: {
  policies: Policy[];
  /** Returns the buttons of a policy that the user can edit. */
  actionsOf(policy: Policy): ReactNode;
}) {
  const t = useTexts();
  return (
    <Rows
      rows={props.policies}
      keyOf={policy => policy.id}
      columns={[
        {
          heading: t('policyForm.name'),
          cell: policy => <strong>{policy.name}</strong>,
        },
        {
          heading: t('scopeForm.title'),
          cell: policy => (
            <div>
              <ScopeFacts scope={policy} isCompact />
              <Warnings warnings={policy.warnings} />
            </div>
          ),
        },
        {
          heading: t('policies.effect'),
          cell: policy => <Effects policy={policy} />,
        },
        {
          heading: t('policies.actions'),
          cell: policy =>
            props.actionsOf(policy) || <small>{t('policies.readOnly')}</small>,
        },
      ]}
      detailsOf={policy => (
        <>
          {policy.description && <Hint>{policy.description}</Hint>}
          <RuleSource rule={policy} />
        </>
      )}
    />
  );
}

function Effects({ policy }: { policy: Policy }) {
  const t = useTexts();
  const language = useLanguage();
  const { autoPromotion, autoRollback, rollbackGracePeriod, gates } = policy;
  const promotes = policy.maxAutoChange
    ? (`policies.promotesUpTo.${policy.maxAutoChange}` as const)
    : 'policies.promotes';
  const triggers = ROLLBACK_TRIGGERS.filter(it =>
    (policy.rollbackOn ?? DEFAULT_ROLLBACK_TRIGGERS).includes(it),
  ).map(it => t(`policies.trigger.${it}`));
  const settings = [
    autoPromotion !== undefined &&
      t(autoPromotion ? promotes : 'policies.promotesNot'),
    autoPromotion &&
      policy.allowIdleUpstream &&
      t('policies.allowsIdleUpstream'),
    autoPromotion &&
      policy.allowUnwatchedUpstream &&
      t('policies.allowsUnwatchedUpstream'),
    autoRollback !== undefined &&
      t(autoRollback ? 'policies.rollsBack' : 'policies.rollsBackNot'),
    autoRollback && t('policies.rollbackOn', { triggers: triggers.join(', ') }),
    rollbackGracePeriod !== undefined &&
      t('policies.gracePeriod', {
        duration: durationText(rollbackGracePeriod, language),
      }),
    policy.overwriteOutsideChanges && t('policies.overwrites'),
  ].filter(it => typeof it === 'string');
  return (
    <div>
      {settings.map(text => (
        <div key={text}>{text}</div>
      ))}
      {gates.map(gate => (
        <GateText key={gate.name} gate={gate} />
      ))}
      {settings.length + gates.length === 0 && t('policies.nothing')}
    </div>
  );
}

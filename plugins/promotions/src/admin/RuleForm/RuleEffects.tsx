import { Alert, Text } from '@backstage/ui';
import { PolicyPreview } from '@promotions/backstage-plugin-promotions-common';
import { shortRef } from '../../model/fleetFilter';
import { useTexts } from '../../texts/useTexts';
import { Hint } from '../../ui';

/** Lists what a change of a policy or a freeze would do. */
export function RuleEffects({ preview }: { preview: PolicyPreview }) {
  const t = useTexts();
  const { settings = [], effects, unchecked } = preview;
  return (
    <>
      {settings.map(({ setting, enabled, outcome, policy = '', stages }) => {
        const text = t(`ruleEffects.${outcome}`, {
          setting: t(`policyForm.${setting}`),
          value: t(enabled ? 'ruleEffects.on' : 'ruleEffects.off'),
          stages: t('reach.stages', { count: stages }),
          policy,
        });
        const status = ['overruled', 'manual'].includes(outcome)
          ? 'warning'
          : 'info';
        return <Alert key={text} status={status} icon title={text} />;
      })}
      {effects?.length === 0 && !unchecked && (
        <Text as="p">{t('ruleEffects.none')}</Text>
      )}
      {effects && effects.length > 0 && (
        <ul>
          {effects.map(({ kind, entityRef, stage, versions }, index) => (
            <li key={index}>
              {t(`ruleEffects.${kind}`, {
                component: shortRef(entityRef),
                stage,
                versions: versions.join(', '),
              })}
            </li>
          ))}
        </ul>
      )}
      {Boolean(unchecked) && (
        <Hint>{t('ruleEffects.unchecked', { number: String(unchecked) })}</Hint>
      )}
    </>
  );
}

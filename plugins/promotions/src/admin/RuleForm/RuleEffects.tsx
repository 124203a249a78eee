import { Alert, Text } from '@backstage/ui';
import { PolicyPreview } from '@promotions/backstage-plugin-promotions-common';
import { useEntityName } from '../../data/useDisplayName';
import { useTexts } from '../../texts/useTexts';
import { Hint } from '../../ui';

/** Lists what a change of a policy or a freeze would do. */
export function RuleEffects({ preview }: { preview: PolicyPreview }) {
  const t = useTexts();
  const entityName = useEntityName();
  const { warnings = [], effects, unchecked } = preview;
  return (
    <>
      {warnings.map(text => (
        <Alert key={text} status="warning" icon title={text} />
      ))}
      {effects?.length === 0 && !unchecked && (
        <Text as="p">{t('ruleEffects.none')}</Text>
      )}
      {effects && effects.length > 0 && (
        <ul>
          {effects.map(({ kind, entityRef, stage, versions }, index) => (
            <li key={index}>
              {t(`ruleEffects.${kind}`, {
                component: entityName(entityRef),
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

import { Button } from '@backstage/ui';
import { FreezePreview } from '@promotions/backstage-plugin-promotions-common';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { useEntityName } from '../../data/useDisplayName';
import { useTexts } from '../../texts/useTexts';
import { ActionAlert, InFooter } from '../../ui';
import { useShortList } from '../../ui/useShortList';

/**
 * Warns, next to the submit button, about stages that the matrix can show in
 * the column of a frozen environment although they do not belong to it.
 */
export function SkippedStages(props: {
  skipped: NonNullable<FreezePreview['skipped']>;
  onAddEnvironments(names: string[]): void;
}) {
  const t = useTexts();
  const entityName = useEntityName();
  const titleOf = useEnvironmentTitle();
  const short = useShortList();
  const { skipped } = props;
  const names = skipped.map(
    ({ entityRef, stage, environment }) =>
      `${entityName(entityRef)} ${stage}${
        environment ? ` (${titleOf(environment)})` : ''
      }`,
  );
  const environments = [
    ...new Set(skipped.flatMap(it => it.environment ?? [])),
  ];
  return (
    <InFooter
      fields={
        <ActionAlert
          role="status"
          status="warning"
          icon
          title={t('freezeScope.skipped', { names: short(names) })}
          description={t(
            skipped.every(it => it.environment)
              ? 'freezeScope.otherEnvironment'
              : 'freezeScope.skippedHelp',
          )}
          customActions={
            environments.length > 0 && (
              <Button
                variant="secondary"
                onPress={() => props.onAddEnvironments(environments)}
              >
                {t('freezeScope.addEnvironments', {
                  names: short(environments.map(titleOf)),
                })}
              </Button>
            )
          }
        />
      }
    />
  );
}

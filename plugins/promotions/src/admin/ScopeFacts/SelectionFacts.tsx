import { FreezeSelection } from '@promotions/backstage-plugin-promotions-common';
import { useShortList } from '../../ui/useShortList';
import { useTexts } from '../../texts/useTexts';
import { useEntityName } from '../../data/useDisplayName';
import { useEnvironmentTitle } from '../../data/environmentTitles';
import { Fact, Fold } from '../../ui';

const MAX_NAMES = 5;

/** Lists the entities, owners and environments selected for a freeze. */
export function SelectionFacts(props: { selection: FreezeSelection }) {
  const t = useTexts();
  const entityName = useEntityName();
  const titleOf = useEnvironmentTitle();
  const short = useShortList(MAX_NAMES);
  return (
    <>
      {(['entityRefs', 'owners', 'environments'] as const).map(key => {
        const names = props.selection[key]?.map(
          key === 'environments' ? titleOf : entityName,
        );
        return (
          names && (
            <Fact key={key} title={t(`freezeScope.${key}`)}>
              {names.length > MAX_NAMES ? (
                <Fold title={short(names)}>
                  {names.slice(MAX_NAMES).join(', ')}
                </Fold>
              ) : (
                short(names)
              )}
            </Fact>
          )
        );
      })}
    </>
  );
}

import { FreezeSelection } from '@promotions/backstage-plugin-promotions-common';
import { useShortList } from '../../hooks/useShortList';
import { useTexts } from '../../hooks/useTexts';
import { shortRef } from '../../lib/fleetFilter';
import { Fold } from '../common';

const NAMED = 5;

/** Lists the entities, owners and environments selected for a freeze. */
export function SelectionFacts(props: { selection: FreezeSelection }) {
  const t = useTexts();
  const short = useShortList(NAMED);
  return (
    <>
      {(['entityRefs', 'owners', 'environments'] as const).map(key => {
        const names = props.selection[key]?.map(shortRef);
        return (
          names && (
            <div key={key}>
              <dt>{t(`freezeScope.${key}`)}</dt>
              <dd>
                {names.length > NAMED ? (
                  <Fold title={short(names)}>
                    {names.slice(NAMED).join(', ')}
                  </Fold>
                ) : (
                  short(names)
                )}
              </dd>
            </div>
          )
        );
      })}
    </>
  );
}

import { Alert } from '@backstage/ui';
import { MemberDecision } from '@promotions/backstage-plugin-promotions-common';
import { warningMessage } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { reasonTitle, strongestWarning } from './doNotShip';
import { Sentence, useActorName } from '../../ui';

/**
 * One alert each for an outside change, a setup problem, and every
 * version that has an objection or a note.
 */
export function DecisionWarnings(props: {
  decisions: MemberDecision[];
  nameOf(freight: string): string;
}) {
  const t = useTexts();
  const actorName = useActorName();
  const first = props.decisions.at(0);
  return (
    <>
      {(['overwrites', 'setupWarning'] as const).map(
        key =>
          first?.[key] && (
            <Alert
              key={key}
              role="status"
              status="warning"
              icon
              title={t(`facts.${key}`)}
              description={first[key]}
            />
          ),
      )}
      {props.decisions.map(
        ({ freight, warnings = [] }) =>
          warnings.length > 0 && (
            <Alert
              key={freight}
              role="status"
              status="warning"
              icon
              title={t(reasonTitle(strongestWarning(warnings)), {
                freight: props.nameOf(freight),
              })}
              description={
                <Sentence
                  text={warnings
                    .map(it => warningMessage(it, actorName))
                    .join(' ')}
                />
              }
            />
          ),
      )}
      {props.decisions.map(
        ({ freight, notes }) =>
          notes && (
            <Alert
              key={freight}
              role="status"
              status="warning"
              icon
              title={t('facts.notes', { freight: props.nameOf(freight) })}
              description={notes.map(it => it.message).join(' ')}
            />
          ),
      )}
    </>
  );
}

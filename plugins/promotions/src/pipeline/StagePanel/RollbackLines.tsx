import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { rollbackOutcomes } from '../../model/rollback';
import { ROLLBACK_TONES } from '../../model/tones';
import { Hint, Notice, Sentence, useVersionIn } from '../../ui';
import { RollbackBadge } from '../StageGraph/RollbackBadge';

/** The automatic rollbacks of a stage, with their reasons. */
export function RollbackLines(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const { stage, freightById } = props;
  const nameOf = useVersionIn(stage, freightById);
  return (
    <>
      {rollbackOutcomes(stage.conditions).map(outcome => (
        <Notice key={outcome.from} tone={ROLLBACK_TONES[outcome.kind]}>
          <RollbackBadge stage={stage} outcome={outcome} nameOf={nameOf} />
          {outcome.message && (
            <Hint>
              <Sentence text={outcome.message} />
            </Hint>
          )}
        </Notice>
      ))}
    </>
  );
}

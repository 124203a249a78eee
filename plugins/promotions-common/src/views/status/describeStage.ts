import type { BoardStage } from '../../api';
import { Freight } from '../../model';
import { overrideAction } from './causeTexts';
import { nameInStage } from './namesInStage';
import { Situation, stageSituation, taskWarning } from './situationOf';
import { fillIn, SITUATIONS, STAGE_ACTIONS, withCause } from './situations';
import { stageActions, unfinishedRollback } from './stageActions';

/**
 * The row of `SITUATIONS` for a stage, in English, for the command line and
 * for agents.
 */
export function describeStage(
  stage: BoardStage,
  freight: readonly Freight[],
  situationOf: typeof stageSituation = stageSituation,
) {
  const nameOf = (id: string) => nameInStage(stage, freight, [id]);
  const fill = (text: string, about: Pick<Situation, 'freight' | 'url'>) =>
    fillIn(text, {
      stage: stage.name,
      freight: nameInStage(stage, freight, about.freight),
      url: about.url,
    });
  const situation = situationOf(stage, nameOf);
  const { sentence } = SITUATIONS[situation.name];
  const actions = stageActions(stage).map(action => ({
    ...action,
    advice: fill(STAGE_ACTIONS[action.kind], action),
  }));
  const request = stage.promotion ? undefined : unfinishedRollback(stage);
  const requestAdvice =
    request &&
    [
      fill('A rollback to {{freight}} is requested.', request),
      request.message,
      overrideAction(stage),
    ]
      .filter(Boolean)
      .join(' ');
  // A card lists the tasks instead.
  const cause =
    situation.cause ??
    (situation.tone === 'success' ? taskWarning(stage) : undefined);
  return {
    ...situation,
    cause,
    sentence: withCause(fill(sentence, situation), cause),
    advice: requestAdvice ?? situation.advice ?? actions.at(0)?.advice,
    actions,
  };
}

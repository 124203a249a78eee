import { templateExpressions } from '../../expression';
import { parseTemplate } from '../../expression/templateText';
import { variablesOf } from '../../expression/uses';
import {
  Condition,
  ConditionWatch,
  CurrentFreight,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { compareInstants } from '../../lib/time/instant';
import { projectCheckedFreight } from '../../serving';

const FREIGHT = 'freight';

/** Configuration keys whose value is CEL, which the source evaluates itself. */
const EXPRESSION_KEY = /^(expression|\w+Expression)$/;

/** Lists the promoted versions of a stage, one per origin, the last to enter first. */
export function listPromoted(
  { current }: Pick<PipelineSnapshot, 'current'>,
  stage: Pick<Stage, 'name' | 'freight'>,
): CurrentFreight[] {
  return lastEnteredFirst(current, stage.name).filter(({ origin }) =>
    stage.freight.some(request => request.origin === origin),
  );
}

/**
 * Whether the configuration of a condition refers to `freight`, in `${{ }}` or
 * in an `expression`.
 */
export function refersToFreight(config: ConditionWatch['config']): boolean {
  // Runs for every probe, and most configurations need no parsing.
  if (!JSON.stringify(config).includes(FREIGHT)) {
    return false;
  }
  return [
    ...templateExpressions(config).map(({ expression }) => expression),
    ...Object.entries(config).flatMap(([key, value]) =>
      EXPRESSION_KEY.test(key) && typeof value === 'string'
        ? withoutTemplates(value)
        : [],
    ),
  ].some(expression => variablesOf(expression).has(FREIGHT));
}

/**
 * The ID of the version that a probe is about, if it starts in this state.
 * Undefined if no known version runs.
 *
 * - A watch with `until`, such as an open pull request, keeps its version.
 * - A watch that a step registered, or that refers to `freight`, is about the
 *   version that the stage should run.
 * - Any other is about the version that its target runs. For the whole stage,
 *   that is the current version as soon as one target runs it.
 */
export function conditionVersion(
  state: Pick<PipelineSnapshot, 'current' | 'targets' | 'conditions'>,
  stage: Pick<Stage, 'name' | 'freight' | 'targets'>,
  { watch, byStep }: { watch: ConditionWatch; byStep: boolean },
): string | undefined {
  const isSame = ({ type, target }: Pick<Condition, 'type' | 'target'>) =>
    type === watch.type && target === watch.target;
  const stored =
    watch.until === undefined
      ? undefined
      : state.conditions.find(
          item => item.stage === stage.name && isSame(item),
        );
  if (stored?.freight !== undefined) {
    return stored.freight;
  }
  if (byStep) {
    return lastEnteredFirst(state.current, stage.name).find(
      ({ healthChecks }) => healthChecks?.some(isSame),
    )?.freight;
  }
  const promoted = listPromoted(state, stage);
  const current = promoted.at(0)?.freight;
  if (stage.targets.length === 0 || refersToFreight(watch.config)) {
    return current;
  }
  const targets = state.targets.filter(
    ({ stage: name, target }) =>
      name === stage.name &&
      (watch.target ?? target) === target &&
      stage.targets.some(declared => declared.name === target),
  );
  const running = [...promoted.map(({ origin }) => origin), undefined].flatMap(
    origin =>
      targets.flatMap(target => projectCheckedFreight(target, origin) ?? []),
  );
  return running.find(id => id === current) ?? running.at(0);
}

function lastEnteredFirst(
  current: CurrentFreight[],
  stage: string,
): CurrentFreight[] {
  return current
    .filter(entry => entry.stage === stage)
    .sort((a, b) => compareInstants(b.since, a.since));
}

/** Replaces `${{ }}` with a constant, so that the text parses as CEL. */
function withoutTemplates(text: string): string {
  return parseTemplate(text)
    .map(part => (part.kind === 'text' ? part.text : 'null'))
    .join('');
}

import { templateExpressions } from '../expression';
import { memberNames } from '../expression/uses';
import { Decision, Gate, Requirement } from '../model';

/** A stage that is named where something is told of another one. @public */
export interface NamedStage {
  stage: string;
  /** Absent: the pipeline that is spoken of. */
  pipelineId?: string;
}

/** Whether whoever is told must not learn of the stage. @public */
export type IsHidden = (stage: NamedStage) => boolean;

/** What is said in place of a sentence that would name a hidden stage. */
const SENTENCES: Record<Requirement['status'], string> = {
  Met: 'It is met by a stage that you may not see.',
  Waiting: 'Waits for a stage that you may not see.',
  Unmet: 'It is not met, because of a stage that you may not see.',
  Overridden: 'It is overridden. It depends on a stage that you may not see.',
  NotEvaluated:
    'It is not evaluated yet. It depends on a stage that you may not see.',
};

const HIDDEN_ROLLBACK = 'Rolled back in a stage that you may not see.';

/**
 * A decision for somebody who may not see all stages: what depends on a hidden
 * one is still there, but does not name it. What is told nothing new is given
 * back as it is.
 *
 * @public
 */
export function hideStages(decision: Decision, isHidden: IsHidden): Decision {
  const own = hideInMember(decision, isHidden);
  const others = decision.with?.map(other => hideInMember(other, isHidden));
  return others?.some((other, n) => other !== decision.with?.[n])
    ? { ...own, with: others }
    : own;
}

function hideInMember(decision: Decision, isHidden: IsHidden): Decision {
  const requirements = decision.requirements.map(requirement =>
    withoutStages(requirement, isHidden),
  );
  const warnings = decision.warnings?.map(warning =>
    warning.stage !== undefined && isHidden({ stage: warning.stage })
      ? { kind: warning.kind, message: HIDDEN_ROLLBACK }
      : warning,
  );
  const isSame = <T>(shown: T[] = [], all: T[] = []) =>
    shown.every((each, n) => each === all[n]);
  return isSame(requirements, decision.requirements) &&
    isSame(warnings, decision.warnings)
    ? decision
    : { ...decision, requirements, ...(warnings && { warnings }) };
}

function withoutStages(
  requirement: Requirement,
  isHidden: IsHidden,
): Requirement {
  const named = stagesOfRequirement(requirement);
  if (!named.some(isHidden)) {
    return requirement;
  }
  const { details: _details, url: _url, who, ...rest } = requirement;
  // Of other pipelines it has entities.
  const seen = named.some(({ pipelineId }) => pipelineId !== undefined)
    ? []
    : (who ?? []).filter(stage => !isHidden({ stage }));
  return {
    ...rest,
    message: SENTENCES[requirement.status],
    ...(seen.length > 0 && { who: seen }),
  };
}

type Details = Record<string, unknown>;

const NOTHING = () => [];

/** Where in its data a requirement has the stages that its sentence names. */
const NAMED: Record<
  Requirement['kind'],
  (details: Details, who: string[]) => NamedStage[]
> = {
  origin: NOTHING,
  rejected: ({ stage }) => asStages(stage === undefined ? [] : [stage]),
  freeze: NOTHING,
  approval: NOTHING,
  window: NOTHING,
  wait: NOTHING,
  verifiedIn: NOTHING,
  upstream: ({ verified, missing }) =>
    [verified, missing].flatMap(list => asStages(list)),
  soak: ({ perStage }) => asStages(Object.keys(perStage ?? {})),
  condition: (_, who) => asStages(who),
  noUpstreamFailure: (_, who) => asStages(who),
  expression: ({ expression }) => stagesRead(expression),
  check: ({ expect }) => stagesRead(expect),
  lock: ({ holder }) => [holder].filter(isElsewhere),
  dependency: ({ dependencies }) =>
    Array.isArray(dependencies) ? dependencies.filter(isElsewhere) : [],
};

/** The stages that a requirement names beside the one that it is about. @public */
export function stagesOfRequirement({
  kind,
  details = {},
  who = [],
}: Requirement): NamedStage[] {
  // A newer version may have stored other kinds.
  return Object.hasOwn(NAMED, kind) ? NAMED[kind](details, who) : [];
}

/** The stages of its own pipeline that a gate asks about. @public */
export function stagesOfGate(gate: Gate): NamedStage[] {
  switch (gate.kind) {
    case 'condition':
      return [{ stage: gate.stage }];
    case 'expression':
      return stagesRead(gate.expression);
    case 'check':
      return [
        gate.expect,
        ...templateExpressions(gate.config).map(({ expression }) => expression),
      ].flatMap(stagesRead);
    default:
      return [];
  }
}

/** Names of conditions of the stage itself are among them. */
function stagesRead(expression: unknown): NamedStage[] {
  return typeof expression === 'string'
    ? ['conditions', 'upstream'].flatMap(variable =>
        asStages([...memberNames(expression, variable)]),
      )
    : [];
}

function asStages(names: unknown): NamedStage[] {
  return Array.isArray(names) ? names.map(stage => ({ stage })) : [];
}

function isElsewhere(value: unknown): value is NamedStage {
  const { pipelineId, stage } = (value ?? {}) as Partial<NamedStage>;
  return typeof pipelineId === 'string' && typeof stage === 'string';
}

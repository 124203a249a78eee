import { templateExpressions } from '../../expression';
import { memberNames } from '../../expression/uses';
import {
  Decision,
  Gate,
  Requirement,
  KindWithStageDetails,
  REQUIREMENT_TRAITS,
} from '../../model';
import { withoutStage } from '../objections/messages';
import { own } from '../../lib/own';

/** A stage that a requirement or warning of another stage refers to. */
export interface NamedStage {
  stage: string;
  /** Optional. Defaults to the same pipeline. */
  pipelineId?: string;
}

/** Returns whether a stage must be hidden from the caller. */
export type IsHidden = (stage: NamedStage) => boolean;

/** Replacements for messages that would name a hidden stage. */
const REDACTED_MESSAGES: Record<Requirement['status'], string> = {
  Met: 'Met by a stage that you cannot view.',
  Waiting: 'Waiting for a stage that you cannot view.',
  Unmet: 'Blocked by a stage that you cannot view.',
  Overridden: 'Overridden. Depends on a stage that you cannot view.',
  NotEvaluated: 'Depends on a stage that you cannot view.',
};

const HIDDEN_NOTE =
  'A stage that you cannot view is unhealthy with this version.';

/**
 * Redacts hidden stages from a decision. Requirements that depend on one
 * remain, but do not name it. Returns the same object if nothing is redacted.
 */
export function hideStages(decision: Decision, isHidden: IsHidden): Decision {
  const first = hideInMember(decision, isHidden);
  const others = decision.with?.map(other => hideInMember(other, isHidden));
  return others?.some((other, n) => other !== decision.with?.[n])
    ? { ...first, with: others }
    : first;
}

function hideInMember(decision: Decision, isHidden: IsHidden): Decision {
  const requirements = decision.requirements.map(requirement =>
    withoutStages(requirement, isHidden),
  );
  const warnings = decision.warnings?.map(warning =>
    warning.stage !== undefined && isHidden({ stage: warning.stage })
      ? withoutStage(warning)
      : warning,
  );
  const notes = decision.notes?.map(note =>
    note.stage !== undefined && isHidden({ stage: note.stage })
      ? { kind: note.kind, message: HIDDEN_NOTE }
      : note,
  );
  const isSame = <T>(visible: T[] = [], all: T[] = []) =>
    visible.every((each, n) => each === all[n]);
  return isSame(requirements, decision.requirements) &&
    isSame(warnings, decision.warnings) &&
    isSame(notes, decision.notes)
    ? decision
    : {
        ...decision,
        requirements,
        ...(warnings && { warnings }),
        ...(notes && { notes }),
      };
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
  // For other pipelines, `who` lists entities rather than stages.
  const visible = named.some(({ pipelineId }) => pipelineId !== undefined)
    ? []
    : (who ?? []).filter(stage => !isHidden({ stage }));
  return {
    ...rest,
    message: REDACTED_MESSAGES[requirement.status],
    ...(visible.length > 0 && { who: visible }),
  };
}

type Details = Record<string, unknown>;

/** Extracts the stages that a requirement's message names from its details. */
const STAGE_EXTRACTORS: Record<
  KindWithStageDetails,
  (details: Details) => NamedStage[]
> = {
  rejected: ({ stage }) => asStages(stage === undefined ? [] : [stage]),
  upstream: ({ verified, missing }) =>
    [verified, missing].flatMap(list => asStages(list)),
  soak: ({ perStage }) => asStages(Object.keys(perStage ?? {})),
  expression: ({ expression }) => stagesRead(expression),
  check: ({ expect }) => stagesRead(expect),
  lock: ({ holder }) => [holder].filter(isInOtherPipeline),
  dependency: ({ dependencies }) =>
    Array.isArray(dependencies) ? dependencies.filter(isInOtherPipeline) : [],
};

/** Returns the other stages that a requirement refers to. */
export function stagesOfRequirement({
  kind,
  details = {},
  who = [],
}: Requirement): NamedStage[] {
  // During a rolling update, a newer replica can store kinds that have no traits here.
  switch (own(REQUIREMENT_TRAITS, kind)?.stagesIn) {
    case 'who':
      return asStages(who);
    case 'details':
      return STAGE_EXTRACTORS[kind as KindWithStageDetails](details);
    default:
      return [];
  }
}

/** Returns the stages of the same pipeline that a gate refers to. */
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

/** The result also includes the names of the stage's own conditions. */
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

function isInOtherPipeline(value: unknown): value is NamedStage {
  const { pipelineId, stage } = (value ?? {}) as Partial<NamedStage>;
  return Boolean(pipelineId) && typeof stage === 'string';
}

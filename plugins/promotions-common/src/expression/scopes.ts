import { ExpressionScope, STATUS } from './evaluate';
import { PARAMETERS, SECRETS } from './secrets';

const TARGET = 'target';
const ORIGINS = 'freight.origins';
const PROMOTION_VARIABLES = [
  'freight',
  'stage',
  'pipeline',
  'entity',
  'promotion',
];

export const STAGE_FIELDS = ['name', 'description', 'labels', 'targets'];
export const TARGET_FIELDS = ['name', 'labels'];
export const PIPELINE_FIELDS = ['id', 'name', 'entityRef'];

/** The scope of a gate expression; see `gateContext`. */
export const gateScope: ExpressionScope = {
  variables: [
    'freight',
    'stage',
    'pipeline',
    'entity',
    'conditions',
    'upstream',
  ],
  // Forbid the fields of `freight.origins`: a check's result is stored per
  // freight, so it must not depend on the other members of a set.
  members: { [ORIGINS]: [] },
};

/** The scope of `expect` in a `check` gate: the gate scope plus the response. */
export const checkScope: ExpressionScope = {
  ...gateScope,
  variables: ['response', 'status', ...(gateScope.variables ?? [])],
};

/**
 * The scope of an origin's `criteria`: only the artifacts, because the freight
 * does not exist yet.
 */
export const criteriaScope: ExpressionScope = {
  variables: ['freight'],
  members: { freight: ['images', 'charts', 'commits', 'generic'] },
};

/** The context that determines the scope of an expression in a promotion. */
export interface StepScopeOptions {
  /** Whether the steps run once per target. */
  target?: boolean;
  /** Parameter names of the enclosing bundle. */
  parameters?: readonly string[];
  /** Names of all `vars`. Not checked if absent. */
  vars?: readonly string[];
  /** Ids of the visible earlier steps. Not checked if absent. */
  earlier?: readonly string[];
  /** Origins that the stage requests. Not checked if absent. */
  origins?: readonly string[];
  /** Returns an error message if the secret is not allowed. */
  secret?(name: string): string | undefined;
}

/** Returns the scope of the expressions in a promotion's `vars`. */
export function varsScopeIn({
  target,
  origins,
}: StepScopeOptions): ExpressionScope {
  return {
    variables: [...PROMOTION_VARIABLES, ...(target ? [TARGET] : [])],
    members: { ...(origins && { [ORIGINS]: origins }) },
  };
}

/**
 * Returns the scope of the expressions in a step's `with`. It includes
 * `secrets`, because the rendered configuration is never stored.
 */
export function stepScopeIn(stepContext: StepScopeOptions): ExpressionScope {
  const { variables, ...rest } = baseStepScope(stepContext);
  return {
    ...rest,
    variables: [...variables, SECRETS],
    secret: stepContext.secret,
  };
}

/** Returns the scope of a step's `if`. */
export function stepConditionScopeIn(
  stepContext: StepScopeOptions,
): ExpressionScope {
  return {
    ...baseStepScope(stepContext),
    functions: ['always', 'success', 'failure', 'aborted', STATUS],
    steps: stepContext.earlier,
  };
}

function baseStepScope({
  target,
  parameters,
  vars,
  earlier,
  origins,
}: StepScopeOptions) {
  return {
    variables: [
      'vars',
      'outputs',
      ...PROMOTION_VARIABLES,
      ...(target ? [TARGET] : []),
      ...(parameters ? [PARAMETERS] : []),
    ],
    members: {
      ...(parameters && { [PARAMETERS]: parameters }),
      ...(vars && { vars }),
      ...(earlier && { outputs: earlier }),
      ...(origins && { [ORIGINS]: origins }),
    },
  };
}

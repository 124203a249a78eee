/** Names of pipelines, origins, stages, targets and gates. */
export const NAME_PATTERN = /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/;
/** User-facing description of `NAME_PATTERN`. */
export const NAME_HELP =
  'Use at most 63 lowercase letters, digits and dashes, starting and ending with a letter or digit.';

/** Ids of steps, which expressions refer to as `outputs.<id>`. */
export const STEP_ID_PATTERN = /^[A-Za-z](?:[\w-]{0,61}[A-Za-z0-9])?$/;
export const STEP_ID_HELP =
  'Use at most 63 letters, digits, dashes and underscores, starting with a letter and ending with a letter or digit.';

/** Parameters of bundles, which expressions refer to as `parameters.<name>`. */
export const PARAMETER_PATTERN = /^[A-Za-z](?:\w{0,62})$/;
export const PARAMETER_HELP =
  'Use at most 63 letters, digits and underscores, starting with a letter.';

/** Pattern of condition types. */
export const CONDITION_TYPE_PATTERN = /^[A-Za-z](?:[\w.-]{0,61}[A-Za-z0-9])?$/;
/** User-facing description of `CONDITION_TYPE_PATTERN`. */
export const CONDITION_TYPE_HELP =
  'Use at most 63 letters, digits, dots, dashes and underscores, starting with a letter and ending with a letter or digit, such as `Healthy`.';

/** Pattern of catalog relation types. */
export const RELATION_PATTERN = /^[A-Za-z](?:[\w.-]{0,61}[A-Za-z0-9])?$/;
export const RELATION_HELP =
  'Use at most 63 letters, digits, dots, dashes and underscores, starting with a letter and ending with a letter or digit, such as `dependsOn`.';

/** Stage condition types that are reserved for Promotions. */
export const REPORTED_CONDITIONS = [
  'Deployed',
  'Verified',
  'PromotionTasks',
  'Drifted',
  'PullRequestOpen',
  'RolledBack',
];

/** Whether a name, such as `constructor`, collides with `Object.prototype`. */
export function isInherited(name: string): boolean {
  return name in Object.prototype;
}

/**
 * Names of steps and sources. Colons are excluded, because `task:` refers to a
 * bundle.
 */
export const USES_PATTERN = /^[A-Za-z][\w.-]{0,99}$/;

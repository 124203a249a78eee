import { sentence } from '../../lib/sentences';

/**
 * `danger` and `warning` mean that a person is needed. Ordinary waiting is
 * `waiting`.
 */
export type StageTone =
  | 'danger'
  | 'warning'
  | 'info'
  | 'waiting'
  | 'success'
  | 'neutral';

/**
 * The actions that a stage can offer, as advice for clients without buttons.
 */
export const STAGE_ACTIONS = {
  rollBack: 'Roll back {{stage}} to {{freight}}.',
  keep: 'Promote {{freight}} to {{stage}} to keep it.',
  restore: 'Promote {{freight}} to {{stage}} to restore it.',
  verifyAgain: 'Read the log and fix the problem. Then verify {{stage}} again.',
  rerunTasks:
    'Read the log and fix the problem. Then rerun the promotion tasks of {{stage}}.',
  promoteAgain:
    'Read the log and fix the problem. Then promote {{freight}} to {{stage}} again.',
  retry:
    'Read the log and fix the problem. Then retry the promotion of {{freight}} to {{stage}}.',
  merge: 'Review and merge {{url}}',
  abort:
    'Abort the promotion of {{freight}} to {{stage}}. Then roll back, if it has changed the stage.',
} as const;

export type StageActionKind = keyof typeof STAGE_ACTIONS;

/**
 * The stage texts of every page, command, tool and notification. Each
 * value of `STAGE_STATUSES` has a row, and the other rows refine them. More
 * urgent rows come first. The first of `actions` that is available is the
 * primary action.
 */
export const SITUATIONS = {
  unhealthy: {
    label: 'Unhealthy',
    tone: 'danger',
    sentence: '{{stage}} is unhealthy',
    actions: ['rollBack', 'restore'],
  },
  unhealthyRollout: {
    label: 'Unhealthy',
    tone: 'danger',
    sentence: '{{stage}} is unhealthy while {{freight}} rolls out',
    actions: ['abort'],
  },
  deployFailed: {
    label: 'Deployment failed',
    tone: 'danger',
    sentence: '{{freight}} failed to deploy to {{stage}}',
    actions: ['rollBack', 'promoteAgain'],
  },
  verificationFailed: {
    label: 'Verification failed',
    tone: 'danger',
    sentence: '{{freight}} is not verified in {{stage}}',
    actions: ['verifyAgain', 'rollBack', 'promoteAgain'],
  },
  tasksFailed: {
    label: 'Promotion task failed',
    tone: 'danger',
    sentence: 'The release of {{freight}} in {{stage}} is incomplete',
    actions: ['rerunTasks', 'rollBack', 'promoteAgain'],
  },
  promotionFailed: {
    label: 'Promotion failed',
    tone: 'danger',
    sentence: 'The promotion of {{freight}} to {{stage}} failed',
    actions: ['retry'],
  },
  failedPartway: {
    label: 'Promotion failed',
    tone: 'danger',
    sentence: '{{freight}} may be partly deployed to {{stage}}',
    actions: ['rollBack', 'retry'],
  },
  rollbackFailed: {
    label: 'Rollback failed',
    tone: 'danger',
    sentence: '{{stage}} was not rolled back to {{freight}}',
    actions: ['rollBack'],
  },
  stalled: {
    label: 'Stalled',
    tone: 'warning',
    sentence: 'The release of {{freight}} in {{stage}} is stalled',
    actions: ['abort', 'rollBack'],
  },
  rollbackStalled: {
    label: 'Rollback stalled',
    tone: 'warning',
    sentence: 'The rollback of {{stage}} to {{freight}} is stalled',
    actions: ['abort'],
  },
  abortedPartway: {
    label: 'Aborted',
    tone: 'warning',
    sentence: '{{freight}} may be partly deployed to {{stage}}',
    actions: ['rollBack'],
  },
  aborted: {
    label: 'Aborted',
    tone: 'neutral',
    sentence: '{{freight}} was stopped before it changed {{stage}}',
    actions: [],
  },
  rolledBack: {
    label: 'Rolled back',
    tone: 'warning',
    sentence: '{{stage}} was rolled back to {{freight}}',
    actions: [],
  },
  changeIneffective: {
    label: 'Change had no effect',
    tone: 'warning',
    sentence: '{{stage}} still has {{freight}}',
    actions: ['rollBack', 'restore'],
  },
  changedOutside: {
    label: 'Changed outside Promotions',
    tone: 'warning',
    sentence: '{{stage}} no longer matches {{freight}}',
    actions: ['keep', 'restore'],
  },
  drifted: {
    label: 'Drifted',
    tone: 'warning',
    sentence: '{{stage}} has drifted from {{freight}}',
    actions: ['restore'],
  },
  aborting: {
    label: 'Aborting',
    tone: 'info',
    sentence: 'The promotion of {{freight}} to {{stage}} is being aborted',
    actions: [],
  },
  promoting: {
    label: 'Promoting',
    tone: 'info',
    sentence: '{{freight}} is being promoted to {{stage}}',
    actions: [],
  },
  rollingBack: {
    label: 'Rolling back',
    tone: 'info',
    sentence: '{{stage}} is rolling back to {{freight}}',
    actions: [],
  },
  waitingForMerge: {
    label: 'Waiting for merge',
    tone: 'waiting',
    sentence: '{{freight}} enters {{stage}} when its pull request is merged',
    actions: ['merge'],
  },
  deploying: {
    label: 'Deploying',
    tone: 'info',
    sentence: '{{freight}} is deploying to {{stage}}',
    actions: [],
  },
  verifying: {
    label: 'Verifying',
    tone: 'info',
    sentence: '{{freight}} is being verified in {{stage}}',
    actions: [],
  },
  finishing: {
    label: 'Running tasks',
    tone: 'info',
    sentence: '{{freight}} is verified in {{stage}}, and its tasks are running',
    actions: [],
  },
  running: {
    label: 'Deployed',
    tone: 'success',
    sentence: '{{freight}} is deployed to {{stage}}',
    actions: [],
  },
  verified: {
    label: 'Verified',
    tone: 'success',
    sentence: '{{freight}} is verified in {{stage}}',
    actions: [],
  },
  notPromoted: {
    label: 'Not promoted',
    tone: 'neutral',
    sentence: 'Git has a version for {{stage}}, but nothing was promoted yet',
    actions: [],
  },
  empty: {
    label: 'Not promoted',
    tone: 'neutral',
    sentence: 'No version has been promoted to {{stage}} yet',
    actions: [],
  },
  passesOn: {
    label: 'Pass-through',
    tone: 'neutral',
    sentence: 'Versions pass through {{stage}} when its requirements are met',
    actions: [],
  },
} as const satisfies Record<
  string,
  {
    label: string;
    tone: StageTone;
    sentence: string;
    actions: readonly StageActionKind[];
  }
>;

export type SituationName = keyof typeof SITUATIONS;

/** A row of `SITUATIONS`, as it applies to one stage. */
export interface SituationBadge {
  name: SituationName;
  label: string;
  tone: StageTone;
  /** Set if a health check is failing while work is in progress. */
  isAtRisk?: true;
}

/** Progress must not hide a failing health check. */
export function situationBadge(
  name: SituationName,
  isUnhealthy = false,
): SituationBadge {
  const { label, tone } = SITUATIONS[name];
  return isUnhealthy && (tone === 'info' || tone === 'waiting')
    ? { name, label: `${label}, unhealthy`, tone: 'warning', isAtRisk: true }
    : { name, label, tone };
}

/** Fills in a sentence of `SITUATIONS` or `STAGE_ACTIONS`. */
export function fillIn(
  template: string,
  values: { stage: string; freight: string; url?: string },
): string {
  return template.replace(
    /{{(\w+)}}/g,
    (_, name: keyof typeof values) => values[name] ?? '',
  );
}

/** Completes the sentence of a situation with its cause. */
export function withCause(text: string, cause: string | undefined): string {
  return sentence(cause ? `${text}: ${cause}` : text);
}

import {
  AT_REST,
  CANARY,
  CHANGED,
  DOWN,
  FAILED,
  FAILED_RUN,
  FindingTraits,
  MERGE,
  NOTE,
  PARTWAY,
  PROMOTING,
  QUEUED,
  REFUSED,
  RUN,
  STALL,
  UNAPPLIED,
  UNDECIDED,
  WAITING,
} from './findingTraits';

/**
 * Every kind of finding. Red findings come first in a list, then orange ones,
 * and then this order decides. The names are also translation keys.
 */
export const FINDINGS = {
  rollbackPaused: {
    ...CANARY,
    label: 'Rollback paused',
    sentence: 'The rollback of {{stage}} to {{freight}} is paused',
    tone: 'danger',
    needs: 'owners',
    notification: 'stage-stalled',
    endsWith: 'progress',
  },
  canaryAborted: {
    ...FAILED,
    label: 'Rollout aborted',
    sentence: 'A rollout in {{stage}} was aborted',
    group: 'canary',
    actions: 'canary',
    failure: 'health',
    isOnTarget: true,
    status: 'Failed',
  },
  unhealthy: {
    ...DOWN,
    label: 'Unhealthy',
    sentence: '{{stage}} is unhealthy',
    actions: 'health',
  },
  unhealthyRollout: {
    ...DOWN,
    label: 'Unhealthy',
    sentence: '{{stage}} is unhealthy while {{freight}} rolls out',
    actions: 'rollout',
    status: 'InProgress',
    cause: 'inProgress',
  },
  noResponse: {
    ...DOWN,
    label: 'Not responding',
    sentence: '{{stage}} is not responding',
    actions: 'health',
  },
  notReady: {
    ...DOWN,
    label: 'Not ready',
    sentence: '{{stage}} is not ready',
    actions: 'health',
  },
  notStopped: {
    ...FAILED,
    label: 'Not stopped in time',
    sentence:
      '{{freight}} was released to {{stage}} before it could be stopped',
    actions: ['rollBack'],
  },
  rollbackFailed: {
    ...PARTWAY,
    label: 'Rollback failed',
    sentence: '{{stage}} was not rolled back to {{freight}}',
    actions: 'failedRollback',
    failure: 'promotion',
  },
  failedPartway: {
    ...PARTWAY,
    label: 'Promotion failed',
    sentence: '{{freight}} may be partly deployed to {{stage}}',
    actions: 'partway',
    failure: 'promotion',
  },
  deploymentUndone: {
    ...PARTWAY,
    label: 'Promotion failed',
    sentence: '{{freight}} failed in {{stage}}, and is still in git',
    actions: 'partway',
    failure: 'promotion',
  },
  notDeployed: {
    ...PARTWAY,
    label: 'Promotion failed',
    sentence:
      '{{freight}} was written for {{stage}}, but no target has deployed it',
    actions: ['retry', 'rollBack'],
  },
  deployFailed: {
    ...FAILED_RUN,
    label: 'Deployment failed',
    sentence: '{{freight}} failed to deploy to {{stage}}',
    actions: 'deployment',
    failure: 'deployment',
    isOnTarget: true,
    state: 'deployFailed',
  },
  unknownVersionFailed: {
    ...FAILED_RUN,
    label: 'Deployment failed',
    sentence: 'An unknown version failed in {{stage}}',
    actions: ['changeAtSource'],
    state: 'deployFailed',
  },
  verificationFailed: {
    ...FAILED_RUN,
    label: 'Verification failed',
    sentence: '{{freight}} is not verified in {{stage}}',
    actions: 'tasks',
    failure: 'verification',
    isOnTarget: true,
    state: 'verificationFailed',
  },
  tasksFailed: {
    ...FAILED_RUN,
    label: 'Promotion task failed',
    sentence: 'The release of {{freight}} in {{stage}} is incomplete',
    actions: 'tasks',
    failure: 'tasks',
    state: 'tasksFailed',
  },
  promotionFailed: {
    ...PARTWAY,
    label: 'Promotion failed',
    sentence: 'The promotion of {{freight}} to {{stage}} failed',
    actions: ['retry'],
    group: null,
  },
  rollbackRefused: {
    ...FAILED,
    label: 'Not rolled back',
    sentence: '{{stage}} was not rolled back from {{freight}}',
    actions: 'refusedRollback',
    notification: 'rolled-back',
  },
  deployedLate: {
    ...PARTWAY,
    label: 'Deployed, not verified',
    sentence: '{{stage}} now runs {{freight}}, although its promotion failed',
    tone: 'warning',
    actions: 'lateDeployment',
  },
  mergeUnwanted: {
    ...FAILED,
    label: 'Do not merge',
    sentence:
      'The pull request of {{freight}} for {{stage}} must not be merged',
    tone: 'warning',
    actions: ['closePullRequest', 'rollBack'],
    group: 'pullRequest',
    endsWith: 'progress',
  },
  mergeConflict: {
    ...MERGE,
    label: 'Merge conflict',
    sentence: 'The pull request of {{freight}} for {{stage}} cannot be merged',
    tone: 'warning',
    actions: ['resolveConflict', 'abort'],
    endsWith: 'progress',
  },
  rollbackStalled: {
    ...STALL,
    label: 'Rollback stalled',
    sentence: 'The rollback of {{stage}} to {{freight}} is stalled',
  },
  stalled: {
    ...STALL,
    label: 'Stalled',
    sentence: 'The release of {{freight}} in {{stage}} is stalled',
  },
  notHealthyYet: {
    ...DOWN,
    label: 'Not healthy yet',
    sentence: '{{stage}} is not healthy yet while {{freight}} rolls out',
    tone: 'warning',
    actions: 'startup',
    group: 'doubt',
    needs: 'nobody',
    notification: null,
    state: null,
  },
  podsFailing: {
    ...WAITING,
    label: 'Pods failing',
    sentence: 'The pods of {{freight}} are failing in {{stage}}',
    actions: ['checkPods', 'rollBack'],
    group: 'doubt',
    isOnTarget: true,
    status: 'InProgress',
    cause: 'inProgress',
  },
  rollbackDue: {
    ...WAITING,
    label: 'Rollback pending',
    sentence: '{{stage}} may be rolled back from {{freight}}',
    tone: 'warning',
    actions: ['awaitRollback', 'investigate'],
  },
  abortedPartway: {
    ...PARTWAY,
    label: 'Aborted',
    sentence: '{{freight}} may be partly deployed to {{stage}}',
    tone: 'warning',
    actions: 'aborted',
    state: null,
    status: null,
  },
  changeIneffective: {
    ...CHANGED,
    label: 'Change had no effect',
    sentence: '{{stage}} still has {{freight}}',
    actions: 'editedTag',
  },
  changedOutside: {
    ...CHANGED,
    label: 'Changed outside Promotions',
    sentence: '{{stage}} no longer matches {{freight}}',
    actions: 'commit',
    group: 'commit',
  },
  unknownPromotion: {
    ...CHANGED,
    label: 'Unknown promotion',
    sentence:
      'Git may be ahead of the database, which has {{freight}} in {{stage}}',
    actions: ['catchUp', 'keep', 'restore'],
    group: 'commit',
  },
  drifted: {
    ...CHANGED,
    label: 'Drifted',
    sentence: '{{stage}} has drifted from {{freight}}',
    actions: 'drift',
    notification: 'drift',
    isOnTarget: true,
    cause: 'inProgress',
  },
  badVersionInGit: {
    ...NOTE,
    label: 'Not synced',
    sentence: '{{stage}} is not synced',
    tone: 'warning',
    actions: ['revertInGit'],
    needs: 'owners',
    isOnTarget: true,
  },
  heldBack: {
    ...WAITING,
    label: 'Versions blocked',
    sentence: '{{freight}} blocks later versions in {{stage}}',
    tone: 'warning',
    actions: 'retraction',
    needs: 'owners',
    notification: 'stage-stalled',
    endsWith: 'poll',
    cause: null,
  },
  outage: {
    ...WAITING,
    label: 'Cannot be read',
    sentence: '{{system}} cannot be read',
    tone: 'warning',
    actions: ['fixOutage'],
    needs: 'administrators',
    endsWith: 'probe',
  },
  healthUnknown: {
    ...WAITING,
    label: 'Health unknown',
    sentence: 'The health of {{stage}} is unknown',
    tone: 'warning',
    actions: 'unknownHealth',
    group: 'doubt',
    needs: 'owners',
    notification: 'stage-unhealthy',
    endsWith: 'probe',
    isOnTarget: true,
  },
  originFailing: {
    ...NOTE,
    label: 'No new versions can arrive',
    sentence: 'No new version can arrive from {{origin}}',
    tone: 'warning',
    actions: ['fixOutage', 'fixOrigin'],
    needs: 'owners',
    notification: 'document-broken',
    endsWith: 'poll',
    cause: 'origin',
  },
  tagsExcluded: {
    ...NOTE,
    label: 'Tags left out',
    sentence: 'New builds do not become versions',
    tone: 'warning',
    actions: ['includeTags'],
    needs: 'owners',
    notification: 'document-broken',
    endsWith: 'poll',
    cause: 'origin',
  },
  runsRejected: {
    ...FAILED,
    label: 'Rejected',
    sentence: '{{stage}} runs {{freight}}, which was rejected',
    tone: 'warning',
    actions: ['rollBack', 'withdrawRejection'],
  },
  aborting: {
    ...PROMOTING,
    label: 'Aborting',
    sentence: 'The promotion of {{freight}} to {{stage}} is being aborted',
    actions: ['wait'],
  },
  mergeBlocked: {
    ...MERGE,
    label: 'Merge blocked',
    sentence:
      'The pull request of {{freight}} for {{stage}} must not be merged yet',
    tone: 'waiting',
    actions: 'mergeBlock',
    needs: 'nobody',
  },
  waitingForMerge: {
    ...MERGE,
    label: 'Waiting for merge',
    sentence: '{{freight}} enters {{stage}} when its pull request is merged',
    tone: 'waiting',
    actions: 'merge',
  },
  canaryPaused: {
    ...CANARY,
    label: 'Rollout paused',
    sentence: 'A rollout in {{stage}} is paused',
    tone: 'waiting',
    needs: 'owners',
    notification: 'approval-wanted',
  },
  canaryRunning: {
    ...CANARY,
    label: 'Rolling out',
    sentence: 'A rollout in {{stage}} is in progress',
    actions: ['wait'],
  },
  rollingBack: {
    ...PROMOTING,
    label: 'Rolling back',
    sentence: '{{stage}} is rolling back to {{freight}}',
    actions: ['waitForRollback'],
  },
  promoting: {
    ...PROMOTING,
    label: 'Promoting',
    sentence: '{{freight}} is being promoted to {{stage}}',
    actions: ['wait'],
  },
  deploying: {
    ...RUN,
    label: 'Deploying',
    sentence: '{{freight}} is deploying to {{stage}}',
    actions: 'deploying',
    state: 'deploying',
  },
  verifying: {
    ...RUN,
    label: 'Verifying',
    sentence: '{{freight}} is being verified in {{stage}}',
    state: 'verifying',
  },
  finishing: {
    ...RUN,
    label: 'Running tasks',
    sentence: 'The promotion tasks of {{freight}} are running in {{stage}}',
    state: 'finishing',
  },

  notSynced: {
    ...NOTE,
    label: 'Not synced',
    sentence: '{{stage}} is not synced',
    tone: 'neutral',
    actions: [],
    isOnTarget: true,
  },

  // A stage has one of these if nothing else describes what it runs.
  running: {
    ...AT_REST,
    label: 'Deployed',
    sentence: '{{freight}} is deployed to {{stage}}',
    tone: 'success',
    actions: 'evidence',
    state: 'running',
  },
  committed: {
    ...AT_REST,
    label: 'Committed',
    sentence: '{{freight}} is committed for {{stage}}',
    tone: 'neutral',
    actions: 'evidence',
    state: 'running',
  },
  adopted: {
    ...AT_REST,
    label: 'Adopted',
    sentence: '{{freight}} was adopted in {{stage}} after a restore',
    tone: 'neutral',
    actions: ['verifyAdopted'],
    state: 'running',
    status: 'Waiting',
    cause: 'blocked',
  },
  verified: {
    ...AT_REST,
    label: 'Verified',
    sentence: '{{freight}} is verified in {{stage}}',
    tone: 'success',
    state: 'verified',
  },
  notPromoted: {
    ...AT_REST,
    label: 'Not promoted',
    sentence: 'Git has a version for {{stage}}, but nothing was promoted yet',
    tone: 'neutral',
    state: 'empty',
  },
  empty: {
    ...AT_REST,
    label: 'Not promoted',
    sentence: 'No version has been promoted to {{stage}} yet',
    tone: 'neutral',
    state: 'empty',
  },
  unknownVersion: {
    ...AT_REST,
    label: 'Unknown version',
    sentence: '{{stage}} has an unknown version',
    tone: 'neutral',
    state: 'running',
  },
  notReported: {
    ...AT_REST,
    label: 'Not reported',
    sentence: 'No version has been reported for {{stage}} yet',
    tone: 'neutral',
    state: 'empty',
  },
  passesOn: {
    ...AT_REST,
    label: 'Deploys nothing',
    sentence: 'Versions pass through {{stage}} when its requirements are met',
    tone: 'neutral',
    state: 'passesOn',
  },

  rolledBack: {
    ...NOTE,
    label: 'Rolled back',
    sentence: '{{stage}} was rolled back to {{freight}}',
    tone: 'warning',
    actions: ['releaseFixAndResume'],
    needs: 'owners',
    notification: 'rolled-back',
    endsWith: 'resume',
  },
  aborted: {
    ...NOTE,
    label: 'Aborted',
    sentence: '{{freight}} was stopped before it changed {{stage}}',
    tone: 'neutral',
    actions: [],
  },
  rollbackCalledOff: {
    ...NOTE,
    label: 'Rollback called off',
    sentence:
      '{{freight}} stays in {{stage}}, and is not marked as rolled back',
    tone: 'neutral',
    actions: ['reject'],
  },
  sourceUnreadable: {
    ...UNAPPLIED,
    label: 'Manifests unreadable',
    sentence: 'The manifests of {{stage}} cannot be read',
    actions: ['fixSource'],
  },
  notApplied: {
    ...UNAPPLIED,
    label: 'Git not applied',
    sentence: 'The deployment tool cannot apply the last change to {{stage}}',
    actions: ['fixApply'],
  },
  syncWindow: {
    ...WAITING,
    label: 'Waiting for the sync window',
    sentence:
      'The release of {{freight}} in {{stage}} is waiting for a sync window',
    actions: ['waitForWindow'],
    cause: 'syncWindow',
  },
  waiting: {
    ...WAITING,
    label: 'Waiting',
    sentence: 'The release of {{freight}} in {{stage}} is waiting',
    actions: 'wait',
  },
  needsOverride: {
    ...UNDECIDED,
    label: 'Needs override',
    sentence: 'The {{request}} needs an override',
    actions: 'override',
    needs: 'administrators',
  },
  rollbackNeedsApproval: {
    ...UNDECIDED,
    label: 'Needs approval',
    sentence: 'The {{request}} needs approval',
    actions: ['approve', 'override'],
    needs: 'approvers',
  },
  rollbackRequested: {
    ...QUEUED,
    label: 'Rollback requested',
    sentence: 'A rollback of {{stage}} to {{freight}} is requested',
    actions: ['waitForRollback'],
  },
  needsApproval: {
    ...UNDECIDED,
    label: 'Needs approval',
    sentence: '{{freight}} needs approval for {{stage}}',
    actions: ['approve'],
    needs: 'approvers',
  },
  queued: {
    ...QUEUED,
    label: 'Waiting',
    sentence: '{{freight}} is waiting to enter {{stage}}',
    actions: ['waitForPromotion'],
  },
  behindPromotion: {
    ...WAITING,
    label: 'Waiting',
    sentence:
      '{{freight}} cannot enter {{stage}} until the running promotion ends',
    actions: ['endRunning'],
  },
  requestOutdated: {
    ...UNDECIDED,
    label: 'Request outdated',
    sentence: 'The {{request}} needs confirmation',
    actions: ['confirm', 'withdraw'],
    needs: 'requester',
  },
  requestUnattainable: {
    ...UNDECIDED,
    label: 'Cannot be met',
    sentence: 'The requirements for the {{request}} cannot be met',
    actions: 'unattainable',
    needs: 'owners',
  },
  requestRejected: {
    ...REFUSED,
    label: 'Rejected',
    sentence: 'The {{request}} was rejected',
    actions: 'rejected',
  },
  requestDeclined: {
    ...REFUSED,
    label: 'Declined',
    sentence: 'The override for the {{request}} was declined',
    actions: ['withdraw'],
  },
  setup: {
    ...WAITING,
    label: 'Setup incomplete',
    sentence: 'The setup of {{stage}} is incomplete',
    actions: ['fixSetup'],
    cause: 'setup',
  },
  paused: {
    ...WAITING,
    label: 'Automation paused',
    sentence: 'Automation is paused in {{stage}}',
    actions: 'pause',
    cause: 'paused',
  },
  // Its check raises `tone` and `needs` after a day. Until then it is no problem.
  unproven: {
    ...WAITING,
    label: 'Automation waiting',
    sentence: 'Automatic promotion to {{stage}} is waiting',
    actions: 'policyWait',
    notification: 'stage-stalled',
    endsWith: 'poll',
  },
  manual: {
    ...WAITING,
    label: 'Manual promotion required',
    sentence: 'No policy promotes {{freight}} to {{stage}}',
    actions: 'policyWait',
    notification: 'stage-stalled',
    endsWith: 'poll',
    cause: 'manual',
  },
  allPaused: {
    ...WAITING,
    label: 'All automation paused',
    sentence: 'All automation is paused',
    actions: ['resumeAll'],
    cause: 'allPaused',
  },
  starved: {
    ...WAITING,
    label: 'Replaced too soon',
    sentence:
      'The last three versions were replaced upstream before the verification or soak time that {{stage}} requires',
    actions: ['pauseUpstream'],
  },
  originWaiting: {
    ...WAITING,
    label: 'No new versions can arrive',
    sentence: 'No new version can arrive from {{origin}}',
    actions: ['publish'],
    cause: 'origin',
  },

  // These explain one version in a stage, and are not in the stage's list.
  versionFailed: {
    ...NOTE,
    label: 'Failed',
    sentence: '{{freight}} failed in {{stage}}',
    tone: 'danger',
    actions: ['promoteAgain'],
    status: 'Failed',
    cause: 'failed',
  },
  versionRolledBack: {
    ...NOTE,
    label: 'Rolled back',
    sentence: '{{freight}} was rolled back in {{stage}}',
    tone: 'warning',
    actions: ['releaseFixOrRepeat'],
    status: 'Failed',
    cause: 'rolledBack',
  },
  versionWaiting: {
    ...WAITING,
    label: 'Waiting',
    sentence: '{{freight}} is waiting in {{stage}}',
    actions: 'requirement',
    status: 'Waiting',
    cause: 'blocked',
  },
  versionPassedOver: {
    ...NOTE,
    label: 'Passed over',
    sentence:
      '{{stage}} runs a newer version, and has not verified {{freight}}',
    tone: 'neutral',
    actions: ['useNewer'],
    cause: 'notPromoted',
  },
  versionNotPromoted: {
    ...NOTE,
    label: 'Not promoted',
    sentence: '{{freight}} has not been promoted to {{stage}} yet',
    tone: 'neutral',
    actions: 'promotion',
    cause: 'notPromoted',
  },
  versionNotDeployed: {
    ...NOTE,
    label: 'Not deployed',
    sentence: '{{freight}} is not in {{stage}}, which another tool deploys',
    tone: 'neutral',
    actions: ['waitForTool'],
    cause: 'notPromoted',
  },
} as const satisfies Record<string, FindingTraits>;

export type FindingKind = keyof typeof FINDINGS;

export const FINDING_KINDS = Object.keys(FINDINGS) as FindingKind[];

/**
 * Returns the finding's entry in `FINDINGS`. It is empty for an unknown kind, such as one that
 * a newer backend reports.
 */
export function getTraits({ kind }: { kind: string }): Partial<FindingTraits> {
  return Object.hasOwn(FINDINGS, kind) ? FINDINGS[kind as FindingKind] : {};
}

export function isInGroup(
  finding: { kind: string },
  ...groups: Array<FindingTraits['group']>
): boolean {
  return groups.some(group => group === getTraits(finding).group);
}

/** Whether a finding adds nothing to the stage's version and conditions. */
export function isAtRest(finding: { kind: string }): boolean {
  return isInGroup(finding, 'atRest');
}

/** Whether something is wrong, even if it needs nobody yet. */
export function isProblem(finding: { kind: string; tone: string }): boolean {
  const usual = getTraits(finding).tone;
  const tone = finding.tone === 'waiting' ? usual : finding.tone;
  return tone === 'danger' || tone === 'warning';
}

/** Whether something is wrong, or somebody must act. */
export function needsAttention(finding: {
  kind: string;
  tone: string;
  needs: string;
}): boolean {
  return isProblem(finding) || finding.needs !== 'nobody';
}

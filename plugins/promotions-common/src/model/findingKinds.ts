/**
 * `danger` and `warning` mean that something is wrong. A warning that needs
 * nobody is `waiting`, like ordinary waiting.
 */
export const TONES = [
  'danger',
  'warning',
  'info',
  'waiting',
  'success',
  'neutral',
] as const;

export type StageTone = (typeof TONES)[number];

const kind = <Label extends string, Sentence extends string>(
  tone: StageTone,
  label: Label,
  sentence: Sentence,
) => ({ tone, label, sentence });

/**
 * The usual tone, the label and the sentence of every kind of finding. Red
 * findings come first in a list, then orange ones, and then this order decides.
 * The names are also translation keys.
 */
export const FINDINGS = {
  unhealthy: kind('danger', 'Unhealthy', '{{stage}} is unhealthy'),
  unhealthyRollout: kind(
    'danger',
    'Unhealthy',
    '{{stage}} is unhealthy while {{freight}} rolls out',
  ),
  noResponse: kind('danger', 'Not responding', '{{stage}} is not responding'),
  notReady: kind('danger', 'Not ready', '{{stage}} is not ready'),
  notStopped: kind(
    'danger',
    'Not stopped in time',
    '{{freight}} was released to {{stage}} before it could be stopped',
  ),
  rollbackFailed: kind(
    'danger',
    'Rollback failed',
    '{{stage}} was not rolled back to {{freight}}',
  ),
  failedPartway: kind(
    'danger',
    'Promotion failed',
    '{{freight}} may be partly deployed to {{stage}}',
  ),
  notDeployed: kind(
    'danger',
    'Promotion failed',
    '{{freight}} was written for {{stage}}, but no target has deployed it',
  ),
  deployFailed: kind(
    'danger',
    'Deployment failed',
    '{{freight}} failed to deploy to {{stage}}',
  ),
  verificationFailed: kind(
    'danger',
    'Verification failed',
    '{{freight}} is not verified in {{stage}}',
  ),
  tasksFailed: kind(
    'danger',
    'Promotion task failed',
    'The release of {{freight}} in {{stage}} is incomplete',
  ),
  promotionFailed: kind(
    'danger',
    'Promotion failed',
    'The promotion of {{freight}} to {{stage}} failed',
  ),
  rollbackRefused: kind(
    'danger',
    'Not rolled back',
    '{{stage}} could not be rolled back from {{freight}}',
  ),
  deployedLate: kind(
    'warning',
    'Deployed, not verified',
    '{{stage}} now runs {{freight}}, although its promotion failed',
  ),
  mergeUnwanted: kind(
    'warning',
    'Do not merge',
    'The pull request of {{freight}} for {{stage}} must not be merged',
  ),
  mergeConflict: kind(
    'warning',
    'Merge conflict',
    'The pull request of {{freight}} for {{stage}} cannot be merged',
  ),
  rollbackStalled: kind(
    'warning',
    'Rollback stalled',
    'The rollback of {{stage}} to {{freight}} is stalled',
  ),
  stalled: kind(
    'warning',
    'Stalled',
    'The release of {{freight}} in {{stage}} is stalled',
  ),
  notHealthyYet: kind(
    'warning',
    'Not healthy yet',
    '{{stage}} is not healthy yet while {{freight}} rolls out',
  ),
  rollbackDue: kind(
    'warning',
    'Rollback pending',
    '{{stage}} may be rolled back from {{freight}}',
  ),
  abortedPartway: kind(
    'warning',
    'Aborted',
    '{{freight}} may be partly deployed to {{stage}}',
  ),
  changeIneffective: kind(
    'warning',
    'Change had no effect',
    '{{stage}} still has {{freight}}',
  ),
  changedOutside: kind(
    'warning',
    'Changed outside Promotions',
    '{{stage}} no longer matches {{freight}}',
  ),
  drifted: kind('warning', 'Drifted', '{{stage}} has drifted from {{freight}}'),
  outage: kind('warning', 'Cannot be read', '{{system}} cannot be read'),
  healthUnknown: kind(
    'warning',
    'Health unknown',
    'The health of {{stage}} is unknown',
  ),
  originFailing: kind(
    'warning',
    'No new versions can arrive',
    'No new version can arrive from {{origin}}',
  ),
  runsRejected: kind(
    'warning',
    'Rejected',
    '{{stage}} runs {{freight}}, which was rejected',
  ),
  aborting: kind(
    'info',
    'Aborting',
    'The promotion of {{freight}} to {{stage}} is being aborted',
  ),
  mergeBlocked: kind(
    'waiting',
    'Merge blocked',
    'The pull request of {{freight}} for {{stage}} must not be merged yet',
  ),
  waitingForMerge: kind(
    'waiting',
    'Waiting for merge',
    '{{freight}} enters {{stage}} when its pull request is merged',
  ),
  rollingBack: kind(
    'info',
    'Rolling back',
    '{{stage}} is rolling back to {{freight}}',
  ),
  promoting: kind(
    'info',
    'Promoting',
    '{{freight}} is being promoted to {{stage}}',
  ),
  deploying: kind('info', 'Deploying', '{{freight}} is deploying to {{stage}}'),
  verifying: kind(
    'info',
    'Verifying',
    '{{freight}} is being verified in {{stage}}',
  ),
  finishing: kind(
    'info',
    'Running tasks',
    '{{freight}} is verified in {{stage}}, and its tasks are running',
  ),

  // A stage has one of these five if nothing else describes what it runs.
  running: kind('success', 'Deployed', '{{freight}} is deployed to {{stage}}'),
  verified: kind('success', 'Verified', '{{freight}} is verified in {{stage}}'),
  notPromoted: kind(
    'neutral',
    'Not promoted',
    'Git has a version for {{stage}}, but nothing was promoted yet',
  ),
  empty: kind(
    'neutral',
    'Not promoted',
    'No version has been promoted to {{stage}} yet',
  ),
  passesOn: kind(
    'neutral',
    'Deploys nothing',
    'Versions pass through {{stage}} when its requirements are met',
  ),

  rolledBack: kind(
    'warning',
    'Rolled back',
    '{{stage}} was rolled back to {{freight}}',
  ),
  aborted: kind(
    'neutral',
    'Aborted',
    '{{freight}} was stopped before it changed {{stage}}',
  ),
  rollbackCalledOff: kind(
    'neutral',
    'Rollback called off',
    '{{freight}} stays in {{stage}}, and is not marked as rolled back',
  ),
  workloadsUnchecked: kind(
    'neutral',
    'Workloads not checked',
    'A health check of {{stage}} ignores its workloads',
  ),
  syncWindow: kind(
    'waiting',
    'Waiting for the sync window',
    'The release of {{freight}} in {{stage}} is waiting for a sync window',
  ),
  waiting: kind(
    'waiting',
    'Waiting',
    'The release of {{freight}} in {{stage}} is waiting',
  ),
  needsOverride: kind(
    'waiting',
    'Needs override',
    'The {{request}} needs an override',
  ),
  rollbackNeedsApproval: kind(
    'waiting',
    'Needs approval',
    'The {{request}} needs approval',
  ),
  rollbackRequested: kind(
    'waiting',
    'Rollback requested',
    'A rollback of {{stage}} to {{freight}} is requested',
  ),
  needsApproval: kind(
    'waiting',
    'Needs approval',
    '{{freight}} needs approval for {{stage}}',
  ),
  queued: kind(
    'waiting',
    'Waiting',
    '{{freight}} is waiting to enter {{stage}}',
  ),
  requestOutdated: kind(
    'waiting',
    'Request outdated',
    'The {{request}} needs confirmation',
  ),
  requestUnattainable: kind(
    'waiting',
    'Cannot be met',
    'The requirements for the {{request}} cannot be met',
  ),
  requestRejected: kind('waiting', 'Rejected', 'The {{request}} was rejected'),
  requestDeclined: kind(
    'waiting',
    'Declined',
    'The override for the {{request}} was declined',
  ),
  setup: kind(
    'waiting',
    'Setup incomplete',
    'The setup of {{stage}} is incomplete',
  ),
  paused: kind(
    'waiting',
    'Automation paused',
    'Automation is paused in {{stage}}',
  ),
  manual: kind(
    'waiting',
    'Manual promotion required',
    'No policy promotes {{freight}} to {{stage}}',
  ),
  allPaused: kind(
    'waiting',
    'All automation paused',
    'All automation is paused',
  ),
  starved: kind(
    'waiting',
    'Replaced too soon',
    'The last three versions were replaced upstream before the verification or soak time that {{stage}} requires',
  ),
  originWaiting: kind(
    'waiting',
    'No new versions can arrive',
    'No new version can arrive from {{origin}}',
  ),

  // These explain one version in a stage, and are not in the stage's list.
  versionFailed: kind('danger', 'Failed', '{{freight}} failed in {{stage}}'),
  versionRolledBack: kind(
    'warning',
    'Rolled back',
    '{{freight}} was rolled back in {{stage}}',
  ),
  versionWaiting: kind(
    'waiting',
    'Waiting',
    '{{freight}} is waiting in {{stage}}',
  ),
  versionPassedOver: kind(
    'neutral',
    'Passed over',
    '{{stage}} runs a newer version, and has not verified {{freight}}',
  ),
  versionNotPromoted: kind(
    'neutral',
    'Not promoted',
    '{{freight}} has not been promoted to {{stage}} yet',
  ),
};

export type FindingKind = keyof typeof FINDINGS;

export const FINDING_KINDS = Object.keys(FINDINGS) as FindingKind[];

const AT_REST: FindingKind[] = [
  'running',
  'verified',
  'notPromoted',
  'empty',
  'passesOn',
];

/** Whether a finding adds nothing to the stage's version and conditions. */
export function isAtRest(finding: { kind: string }): boolean {
  return AT_REST.some(name => name === finding.kind);
}

/** The text of every action that a finding can advise. */
export const ACTIONS = {
  rollBack: 'Roll back {{stage}} to {{freight}}{{obstacle}}.',
  noWayBack: '{{noWayBack}}',
  awaitRollback:
    'A policy rolls {{stage}} back at {{until}} if it still fails. To prevent that, pause its automation.',
  chooseVersion:
    '{{doubt}} Choose the version to roll {{stage}} back to, or release a fixed one.',
  fixOlderFailure:
    'Fix {{failure}} in {{stage}}. The release is verified once the stage is healthy.',
  reject: 'If {{freight}} must not be released, reject it.',
  pauseUpstream:
    'Pause automation in the previous stage until a version qualifies, or shorten the soak time.',
  keep: 'Keep {{freight}} by promoting it to {{stage}}.',
  restore: 'Restore {{freight}} by promoting it to {{stage}}.',
  redeploy:
    'Promote {{freight}} to {{stage}} again to recreate what was deleted.',
  verifyAgain: 'Read the log and fix the problem. Then verify {{stage}} again.',
  rerunTasks:
    'Read the log and fix the problem. Then rerun the promotion tasks of {{stage}}.',
  promoteAgain:
    'Read the log and fix the problem. Then promote {{freight}} to {{stage}} again.',
  retry:
    'Read the log and fix the problem. Then retry the promotion of {{freight}} to {{stage}}.',
  promote: 'Promote {{freight}} to {{stage}}.',
  abort:
    'Abort the promotion of {{freight}} to {{stage}}. Then roll back, if it has changed the stage.',
  merge: 'Review and merge {{url}}',
  closePullRequest: 'Close {{url}} without merging it.',
  resolveConflict:
    'Resolve the conflict in {{url}}, or abort and promote again.',
  resume:
    'Select Resume automation in the menu of {{stage}} on the Promotions tab, or promote manually.',
  approve: 'An approver can decide under Needs my approval.',
  override:
    'Ask {{who}} to override the requirement under Needs my approval, or withdraw the request.',
  decline: 'Decline the override under Needs my approval.',
  confirm:
    'If it is still needed, confirm it on the Promotions tab, or repeat the command.',
  withdraw: 'If the request is no longer needed, withdraw it.',
  overrideMergeBlock:
    'If it cannot wait, ask {{who}} to override the requirement for {{freight}} in {{stage}}.',
  revertCommit:
    'Revert commit {{commits}}, which no promotion made. Then sync {{stage}}, unless it syncs automatically.',
  removeOverride:
    'If nobody changed the cluster, remove what overrides the version, such as another value or an .argocd-source file. Then promote {{freight}} to {{stage}} again.',
  investigate:
    'Find the cause in the logs of {{stage}} and fix it, or release a fixed version.',
  releaseFixOrRepeat:
    'Release a fixed version, or promote {{freight}} to {{stage}} again.',
  releaseFixAndResume:
    'Release a fixed version. Then resume automation in {{stage}}.',
  fixHealthCheck:
    'Check the health source of {{stage}}, and that Promotions can read it.',
  checkWorkloads:
    'Make the deployment tool wait for the workloads of {{stage}}.',
  fixOutage:
    'Check the connection and the credentials. Promotions keeps retrying.',
  fixOrigin:
    "Fix the origin's address or credentials. It is polled again automatically.",
  publish: 'Publish artifacts that meet the criteria, or create a version.',
  fixSetup: 'Fix the setup. It is checked again within a minute.',
  resumeAll:
    'Promote manually, or ask an administrator to remove `promotions.pauseAutomation`.',
  checkRequirement:
    'Check that requirement. The request starts once it is met.',
  checkTargets:
    'Check that the deployment tool has synced the change, that the rollout is not stuck, and that its reports reach Backstage.',
  checkRollout: 'Check the rollout and the health checks of {{stage}}.',
  checkWorker: "Ask an administrator to check the backend's log and queue.",
  checkStep: 'Check its log, and the system that it calls.',
  createVersion: 'Create a version, or wait until one is discovered.',
  promoteAnyway:
    'Release another version. To promote {{freight}} anyway, use the Promotions tab or --force.',
  downgrade: 'Promote it only to replace the newer version {{freight}}.',
  askToPromote:
    'Ask a user with permission to promote {{freight}} to {{stage}}.',
  meetRequirements: 'Resolve the open requirements of {{stage}}.',
  meetRequirement:
    'Meet the requirement {{requirement}} of {{stage}}, or release another version.',
  requestApproval:
    'Request approval for the requirement {{requirement}} of {{stage}}.',
  addApprovers:
    'The requirement {{requirement}} of {{stage}} needs more approvers, a requester who is not one of them, or an override.',
  resolveRejection:
    'Resolve the rejection under the requirement {{requirement}} of {{stage}}.',
  releaseOther:
    'Release another version, or ask the approver to withdraw the rejection.',
  useNewer: 'Use a newer version instead of {{freight}}.',
  withdrawRejection: 'Withdraw the rejection, or release another version.',
  waitUntil: 'Wait until {{until}}.',
  waitForRequirement:
    'Wait until the requirement {{requirement}} of {{stage}} is met.',
  waitForStart:
    'The request starts automatically once the requirement {{requirement}} of {{stage}} is met.',
  watch: 'Wait a few minutes. This is normal while pods are replaced or added.',
  watchRollout:
    'Wait for the rollout. If this lasts, find the cause in the logs of {{stage}}.',
  wait: 'Wait until {{stage}} has finished.',
  waitForWindow:
    'Wait until the sync window opens. The release then continues.',
  waitForMergeBlock:
    'Wait until the freeze ends or the window opens. The promotion then continues.',
  waitForPerson: 'The release continues once that is resolved.',
  waitForPromotion: 'Wait for the promotion, or abort it.',
  waitForRollback: 'Wait for the rollback, or abort it.',
} as const;

export type ActionKind = keyof typeof ACTIONS;

/** Fills in a sentence of `FINDINGS` or `ACTIONS`. */
export function fillIn(
  template: string,
  values: Record<string, string | undefined>,
): string {
  return template.replace(/{{(\w+)}}/g, (_, name) => values[name] ?? '');
}

/** Whether something is wrong, even if it needs nobody yet. */
export function isProblem(finding: { kind: string; tone: string }): boolean {
  const usual = FINDINGS[finding.kind as FindingKind]?.tone;
  const tone = finding.tone === 'waiting' ? usual : finding.tone;
  return tone === 'danger' || tone === 'warning';
}

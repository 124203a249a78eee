import { CanaryAction } from './canary';

/** The text of every action that a finding can advise. */
export const ACTIONS = {
  rollBack:
    '{{withdrawal}}Roll back {{stage}} to {{freight}}{{obstacle}}.{{doubt}}',
  noWayBack: '{{noWayBack}}',
  replaceWithdrawn:
    '{{withdrawal}}Push it again, or release another version to {{stage}}.',
  replaceRolledBack:
    '{{freight}} has since been rolled back. Release a fixed version to {{stage}} instead.',
  awaitRollback:
    'A policy rolls {{stage}} back at {{until}} if it still fails. A user with the permission promotions.hold.manage can prevent that by pausing automation.',
  chooseVersion:
    '{{doubt}} Choose the version to roll {{stage}} back to, or release a fixed one.',
  reject:
    'If {{freight}} must not be released, a user with the permission promotions.freight.reject can reject it.',
  retract:
    'If {{freight}} is a mistake, retract it on the Promotions tab. Otherwise, release it.',
  rollBackFinal:
    'If {{freight}} is a mistake, roll back the final stage that runs it, and then retract it.',
  pauseUpstream:
    'Pause automation in the previous stage until a version qualifies, or shorten the soak time.',
  runFirst:
    'Scale up an earlier stage, or promote {{freight}} to {{stage}} manually. If the service is idle by design, an administrator can set `allowIdleUpstream: true` in the policy.',
  watchUpstream:
    'Let the earlier stage watch its deployment with `argocd`, `flux` or `kubernetes`, or promote {{freight}} to {{stage}} manually. If nothing is meant to watch it, an administrator can set `allowUnwatchedUpstream: true` in the policy.',
  updateUpstream:
    'Update, delete or prune the workload that the earlier stage names, or promote {{freight}} to {{stage}} manually.',
  awaitImage:
    'Wait for the other image. If their tags now differ on purpose, promote {{freight}} to {{stage}} manually.',
  updateWorkload:
    'Update or delete that workload, or sync with pruning if git no longer has it. If it is meant to differ, leave it out with the `kubernetes` key of {{stage}}.',
  keep: 'Keep {{freight}} by promoting it to {{stage}}{{obstacle}}.',
  keepRunning:
    'To keep {{value}} in {{stage}}, create a version for it, and promote that.',
  passUpstream:
    'To promote {{freight}} to {{stage}}, first promote it through the upstream stages, or ask a user with the permission promotions.freight.approve to skip them.',
  completeVersion:
    '{{freight}} has no value for `{{expression}}`, so it would fail again. Release a version that has it, or change the step.',
  endRunning:
    '{{verb}} the promotion of {{freight}} to {{stage}}, or abort it. No other can start until then.',
  awaitRunning:
    'Wait for the promotion of {{freight}} to {{stage}}, or abort it if it cannot succeed. No other can start until then.',
  restoreStage: 'Revert that change, or abort and promote {{freight}} again.',
  restore: 'Restore {{freight}} by promoting it to {{stage}}{{obstacle}}.',
  catchUp:
    'If the database was restored from a backup, an administrator must run `promotions catch-up` first. Otherwise, find out who made the change.',
  verifyAdopted:
    'To verify {{freight}}, promote it to {{stage}} again{{obstacle}}.',
  redeploy:
    'Promote {{freight}} to {{stage}} again to recreate what was deleted{{obstacle}}.',
  verifyAgain: 'Read the log and fix the problem. Then verify {{stage}} again.',
  rerunTasks:
    'Read the log and fix the problem. Then rerun the promotion tasks of {{stage}}.',
  promoteAgain:
    'Read the log and fix the problem. Then promote {{freight}} to {{stage}} again{{obstacle}}.',
  retryInCluster:
    'Fix the problem. Then run `{{command}}`, which starts a new attempt.',
  continueCanary:
    'Select Continue on the Promotions tab, or run `promotions continue`{{step}}.',
  continueInArgoCd:
    'Open the Rollout in Argo CD, and resume it there if it is waiting for a person and should continue.',
  retryCanary:
    'Fix the problem. Then select Retry on the Promotions tab, or run `promotions retry-rollout`.',
  retryInArgoCd:
    'Fix the problem. If Argo CD shows an aborted Rollout, retry it there. Promoting again does not restart it.',
  finishRollback:
    'Select Finish rollback on the Promotions tab, or run `promotions finish-rollback`. Until then, the replaced version keeps serving.',
  finishInArgoCd:
    'In Argo CD, check that the newest revision of the Rollout is {{freight}}, and select Promote-Full. Until then, the replaced version keeps serving.',
  checkCanaryVersion:
    'The Rollout does not have the latest release of {{stage}}. Resume it in Argo CD only if its version is meant to run there.',
  leaveCanary: 'Do not let the rollout continue now. {{blocker}}',
  retryDeployment:
    'Fix the problem. Then retry the deployment in your deployment tool, because git already has {{freight}}.',
  changeAtSource:
    'Promotions does not deploy {{stage}}. Publish a fixed version, or pin an earlier one where the deployment tool reads it.',
  retry:
    'Read the log and fix the problem. Then retry the promotion of {{freight}} to {{stage}}{{obstacle}}.',
  promote: 'Promote {{freight}} to {{stage}}{{obstacle}}.',
  abort: 'Abort the promotion of {{freight}} to {{stage}}.{{next}}',
  reconsiderRollback:
    'If the present version can stay in {{stage}}, abort the rollback.',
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
  startAnyway:
    'To release {{freight}} despite the failure, select Start anyway on the Promotions tab, or use promote --force.',
  removeOverride:
    'If nobody changed the cluster, remove what overrides the version, such as another value or an .argocd-source file. Then promote {{freight}} to {{stage}} again.',
  investigate:
    'Check what changed in {{stage}}, and its logs. Then fix the cause, or release a fixed version.',
  releaseFixOrRepeat:
    'Release a fixed version, or promote {{freight}} to {{stage}} again.',
  releaseFixAndResume:
    'Release a fixed version, or the same one if the cause was elsewhere.{{next}}',
  fixHealthCheck:
    'Check the health source of {{stage}}, and that Promotions can read it.',
  checkWorkloads:
    'To verify {{stage}}, let Promotions read its workloads through `argocd`, `flux` or `kubernetes`, or add a verification task.',
  fixSource:
    'Fix the reported cause, so that the manifests of {{stage}} can be read.',
  fixApply:
    'Check what changed in {{stage}}, and fix what the deployment tool reports. Until then, a release may fail too.',
  fixOutage:
    'Check the connection and the credentials. Promotions keeps retrying.',
  fixOrigin:
    "Fix the origin's address or credentials. It is polled again automatically.",
  includeTags: '{{fix}}',
  publish: 'Publish artifacts that meet the criteria, or create a version.',
  fixSetup:
    'Fix the setup. It is checked again within a minute, but a change to app-config needs a restart.',
  resumeAll:
    'A restored database may lack rejections and freezes, so check for those before you promote manually. An administrator must repeat them, run `promotions catch-up` and remove `promotions.pauseAutomation`.',
  checkRequirement:
    'Check that requirement. The request starts once it is met. If it cannot wait, ask {{who}} to override it.',
  checkTargets:
    'Check that the deployment tool has synced the change, that the rollout is not stuck, and that its reports reach Backstage.',
  fixBlocker: 'Fix the problem. The release then continues automatically.',
  checkRollout: 'Check the rollout and the health checks of {{stage}}.',
  checkWorker: "Ask an administrator to check the backend's log and queue.",
  checkStep: 'Check its log, and the system that it calls.',
  pushArtifact:
    'Push the missing artifact. To release {{freight}} without it, select Allow anyway on the Promotions tab, or use promote --force.',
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
  checkPods: 'Check the logs and events of the failing pods in {{stage}}.',
  allowPods:
    'Find out why {{workload}} cannot create pods in {{stage}}: run `kubectl get events --field-selector reason=FailedCreate` in its namespace. Then raise the quota, or fix what was refused.',
  deletePod:
    'Delete the failing pod of {{workload}} in {{stage}}. The rollout then continues.',
  deletePods:
    '{{workload}} has the update strategy OnDelete. Delete its pods in {{stage}}, so that they start with the new version.',
  lowerPartition:
    'Lower the partition of {{workload}} in {{stage}} to 0, so that all its pods get the new version.',
  resumeRollout:
    'Resume the paused Deployment in {{stage}} with `kubectl rollout resume`.',
  awaitFirstRun:
    'Wait until that stage is healthy. The policy then promotes {{freight}}, within about a minute.',
  fixFirstRun:
    'Do not promote {{freight}}. Fix it in the earlier stage, or release a fixed version.',
  resumeSuspended:
    'A resource of {{stage}} is suspended or paused. Resume it, and the release continues.',
  scaleUp: 'Scale {{stage}} up again, or release a fixed version.',
  syncGit: 'Git already has {{freight}}. Sync {{stage}} to deploy it.',
  promoteServing:
    '{{freight}} still serves. To keep it, promote it to {{stage}} again{{obstacle}}.',
  revertInGit:
    'Before the next sync, revert the commit that set {{freight}}, or commit a fixed version.',
  watchRollout:
    'Wait for the rollout. If this lasts, find the cause in the logs of {{stage}}.',
  wait: 'Wait until the release in {{stage}} has finished.',
  waitForTool:
    'Wait for that tool, or set {{freight}} where it reads the version of {{stage}}.',
  waitForWindow:
    'Wait until the sync window opens. The release then continues.',
  waitForMergeBlock: 'Wait until the block ends. The promotion then continues.',
  waitForPerson: 'The release continues once that is resolved.',
  waitForPromotion: 'Wait for the promotion, or withdraw its request.',
  waitForRollback: 'Wait for the rollback, or abort it.',
} as const;

export type ActionKind = keyof typeof ACTIONS;

/** The advice to run an action on an Argo Rollout through Promotions. */
export const CANARY_ADVICE = {
  continue: 'continueCanary',
  retry: 'retryCanary',
  finish: 'finishRollback',
} as const satisfies Record<CanaryAction, ActionKind>;

export function isCanaryAdvice(kind: string | undefined): boolean {
  return Object.values(CANARY_ADVICE).some(it => it === kind);
}

/** Fills in a sentence of `FINDINGS` or `ACTIONS`. */
export function fillIn(
  template: string,
  values: Record<string, string | undefined>,
): string {
  return template.replace(/{{(\w+)}}/g, (_, name) => values[name] ?? '');
}

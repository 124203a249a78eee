/** Messages for retrying a promotion. */
export const retryTexts = {
  retry: {
    action: 'Retry',
    actionRollback: 'Retry rollback',
    request: 'Request retry',
    blocked: 'Retry blocked',
    anyway: 'Retry anyway',
    inStage: '{{action}} in {{stage}}',
    view: 'View retry',
    failed: 'Retry failed',
    unavailable: 'Retry unavailable. {{cause}}',
    cancel: 'Cancel',
    close: 'Close',
    // Unused, but apps may translate it.
    waiting: 'Waiting. The retry starts when these requirements are met.',
    blockedHelp: 'Blocked. Resolve these requirements, then retry.',
    retryOf: 'Retry of an earlier promotion',
    viewEarlier: 'View earlier promotion',
    reused: 'Reused',
    reusedHelp: 'Not run again. This result is from an earlier promotion.',
    viewReusedLog: 'View original log',
    continuesAt: 'Continues at {{step}}',
    continuesAtTarget: 'Continues at {{step}} in {{target}}',
    restart: {
      NothingToReuse: 'Starts from the beginning',
      StepsChanged: 'Starts from the beginning because the steps changed',
      InputsChanged:
        'Starts from the beginning because the inputs of the steps changed',
      StageChanged:
        'Starts from the beginning because the stage has changed since the failure',
      Expired:
        'Starts from the beginning because the failure is more than a day old',
      LockReleased: 'Starts from the beginning because a lock was released',
      CleanupRan:
        'Starts from the beginning because a step ran after the failure and may have undone earlier steps',
      PullRequestNotMerged:
        'Starts from the beginning because the pull request was not merged',
      EffectsWithdrawn:
        'Starts from the beginning because the effects of a step were withdrawn',
      DeploymentFailed:
        'Starts from the beginning because the deployment failed',
      SecretOutputs:
        'Starts from the beginning because a step has secret outputs',
      UsesPromotionId:
        'Starts from the beginning because the steps depend on the promotion ID',
      WorkDirLost:
        'Starts from the beginning because the working directory could not be rebuilt',
    },
  },
} as const;

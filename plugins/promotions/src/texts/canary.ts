/** Messages for the Argo Rollouts of a stage. */
export const canaryTexts = {
  canary: {
    list: 'Rollouts in {{stage}}',
    name: 'Rollout {{name}}',
    nameIn: 'Rollout {{name}} in {{place}}',
    step: 'Step {{step}} of {{steps}}',
    traffic: 'Traffic to the new revision of {{name}}',
    share: '{{percent}}%',
    pods: 'Pods in {{stage}}',
    changed: 'New settings',
    previous: 'Previous settings',
    more: '{{number}} more in the details',
    state: {
      analyzing: 'Analysis running',
      timed: 'Continues',
      paused: 'Waiting for a person',
      inconclusive: 'Analysis inconclusive',
    },
    action: {
      continue: 'Continue',
      retry: 'Retry',
      finish: 'Finish rollback',
    },
    actionOn: '{{action}}: {{name}}',
  },
} as const;

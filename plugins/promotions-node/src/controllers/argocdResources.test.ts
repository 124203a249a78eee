import { ArgoCdFacts } from './argocdFacts';
import { argoCdDiagnosis, argoCdState } from './argocdState';

const synced = { revision: 'a1', comparedRevisions: ['a1'] };

describe('the resources of an Application', () => {
  it('name a failed hook with its reason', () => {
    const { description } = argoCdState({
      ...synced,
      phase: 'Failed',
      message: 'one or more synchronization tasks completed unsuccessfully',
      sync: 'OutOfSync',
      health: 'Healthy',
      results: [
        { kind: 'ConfigMap', name: 'settings', hookPhase: 'Failed' },
        {
          kind: 'Job',
          name: 'migrate',
          hookType: 'PreSync',
          hookPhase: 'Failed',
          message: 'Job has reached the specified backoff limit',
        },
      ],
    });
    expect(description).toContain(
      'unsuccessfully. PreSync hook Job migrate failed: Job has reached the specified backoff limit. It ',
    );
  });

  it.each([
    [
      ['CronJob', 'Deployment'],
      ['CronJob app', 'Deployment app'],
    ],
    [['CronJob', 'HorizontalPodAutoscaler'], ['CronJob app']],
  ])('tell the failures of %j apart', (kinds, resources) => {
    const health = { status: 'Degraded' };
    const facts: ArgoCdFacts = {
      ...synced,
      phase: 'Succeeded',
      sync: 'Synced',
      health: 'Degraded',
      resources: kinds.map(kind => ({ kind, name: 'app', health })),
    };
    expect(
      argoCdDiagnosis(facts, argoCdState(facts))?.resources?.sort(),
    ).toEqual(resources);
  });
});

import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';

/** An empty pipeline snapshot with the given overrides. */
export function snapshotOf(
  pipeline: Pipeline,
  given: Partial<PipelineSnapshot> = {},
): PipelineSnapshot {
  return {
    pipelineId: 'vectors',
    entityRef: 'component:default/vectors',
    revision: 1,
    pipeline,
    entity: {},
    activeSteps: [],
    asking: [],
    desiredStates: [],
    earlierStays: [],
    originNotes: [],
    overrideContacts: [],
    passiveSteps: [],
    taskAuthorizations: [],
    unresolvedFailures: [],
    waits: [],
    setupProblems: {},
    freight: [],
    current: [],
    runs: [],
    tasks: [],
    events: [],
    targets: [],
    conditions: [],
    holds: [],
    promotions: [],
    autoPromotion: {},
    autoRollback: {},
    mandatoryGates: {},
    freezes: {},
    approvals: [],
    overrides: [],
    locks: [],
    checks: [],
    dependencies: [],
    people: { owners: [], members: {}, unknownUsers: [] },
    ...given,
  };
}

/** Wraps standalone stages in a pipeline. */
export function pipelineOf(stages: Pipeline['stages']): Pipeline {
  const origins = new Set(
    stages.flatMap(({ freight }) => freight.map(({ origin }) => origin)),
  );
  return {
    name: 'vectors',
    origins: [...origins].map(name => ({
      name,
      subscriptions: [],
      creation: 'Automatic',
    })),
    stages,
  };
}

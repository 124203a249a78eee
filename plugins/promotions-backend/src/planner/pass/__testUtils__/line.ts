import {
  aRequest,
  aSnapshot,
  aStage,
  HOUR,
  minutesAgo,
  NOW,
} from '@promotions/testkit/snapshots';
import {
  CurrentFreight,
  Gate,
  Stage,
  StepDefinition,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { planPass } from '../planPass';

const step: StepDefinition = {
  id: 'push',
  uses: 'git-push',
  with: {},
  continueOnError: false,
  retry: {},
};

/** A stage with one step and one target named after it. */
export function promotedStage(
  name: string,
  options: Parameters<typeof aStage>[1] = {},
): Stage {
  const stage = aStage(name, { targets: [name], ...options });
  stage.promotion.steps = [step];
  return stage;
}

/** dev → staging → prod, each with one step and one target named after it. */
export function line(
  overrides: Partial<PipelineSnapshot> = {},
): PipelineSnapshot {
  const stages = [
    promotedStage('dev'),
    promotedStage('staging', { freight: [aRequest({ stages: ['dev'] })] }),
    promotedStage('prod', {
      freight: [aRequest({ stages: ['staging'], requiredSoakTime: HOUR })],
    }),
  ];
  return aSnapshot(stages, overrides);
}

/** A single stage, `prod`, with a direct request and these gates. */
export function gated(
  gates: Gate[],
  overrides: Partial<PipelineSnapshot> = {},
): PipelineSnapshot {
  return aSnapshot([promotedStage('prod', { gates })], overrides);
}

/** Enables automatic promotion to the stages, by a policy named `all`. */
export const automatic = (...stages: string[]) =>
  Object.fromEntries(
    stages.map(stage => [stage, { enabled: true, policy: 'all' }]),
  );

/** A report of the freight from the stage's target. */
export function reported(
  stage: string,
  freight: string,
  phase: TargetState['phase'] = 'Succeeded',
): TargetState {
  return {
    stage,
    target: stage,
    revision: freight,
    phase,
    freight,
    drift: false,
    at: minutesAgo(1),
    receivedAt: minutesAgo(1),
  };
}

/** Makes the freight current in the stage. */
export const runs = (
  stage: string,
  freight: string,
  since = minutesAgo(5),
): CurrentFreight => ({ stage, origin: 'app', freight, since });

/** That many milliseconds after NOW. */
export const later = (milliseconds: number) =>
  new Date(NOW.getTime() + milliseconds);

let ids = 0;

export function pass(snapshot: PipelineSnapshot, now = NOW) {
  return planPass({ snapshot, now, newId: () => `id-${++ids}` });
}

/** All changes of a pass, as one list. */
export function changed(of: ReturnType<typeof pass>): unknown[] {
  return Object.values(of.changes).flat();
}

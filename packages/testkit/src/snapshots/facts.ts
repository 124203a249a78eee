import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { StageFacts } from '@promotions/backstage-plugin-promotions-common/internal';

/** Minutes after the start of the day. */
export const at = (minutes: number) =>
  new Date(Date.UTC(2026, 0, 1, 0, minutes)).toISOString();

const freight = [1, 2, 3].map(
  n =>
    ({
      id: `v${n}`,
      createdAt: at(n),
      origin: 'app',
      artifacts: [{ kind: 'generic', name: 'app', version: `${n}.0.0` }],
    }) as Freight,
);

export const run = (changes: object) => ({
  runs: [
    {
      id: 'r2',
      promotionId: 'p2',
      freight: 'v2',
      round: 1,
      state: 'Succeeded',
      deploy: 'Succeeded',
      verification: 'Succeeded',
      promotionTasks: 'Succeeded',
      startedAt: at(10),
      finishedAt: at(11),
      ...changes,
    },
  ],
});

/** A health condition that was `True` until minute 60. */
export const health = (changes: object) => ({
  health: [
    {
      type: 'Healthy',
      source: 'probe:http',
      status: 'Unknown',
      healthyUntil: at(60),
      lastTransitionAt: at(60),
      ...changes,
    },
  ],
});

export const UNHEALTHY = {
  status: 'False',
  message: 'HTTP 503',
  downSince: at(60),
};

export const down = (state: string, changes: object = {}) =>
  health({
    message: '0 of 3 pods',
    diagnosis: { health: state },
    downSince: at(60),
    ...changes,
  });

/** prod has run 2.0.0 since minute 10, and 1.0.0 before. Has only the fields that are read. */
export const prod = (changes: object) =>
  withPromotions({
    name: 'prod',
    freight,
    requests: [{ origin: 'app', sources: { direct: true } }],
    current: [{ origin: 'app', freight: 'v2', since: at(10) }],
    progressDeadline: 15 * 60_000,
    rollback: { freight: 'v1', verdict: 'Eligible', requirements: [] },
    ...Object.fromEntries(
      'overwritten desired targets conditions healthy health tasks waitingSteps queue awaitingApproval holds originNotes'
        .split(' ')
        .map(name => [name, []]),
    ),
    ...run({}),
    ...changes,
  } as unknown as StageFacts);

function withPromotions(facts: StageFacts): StageFacts {
  const { promotion, queue, lastInterrupted, lastSuccess } = facts;
  const promotions = [
    promotion && { ...promotion, phase: 'Running' as const },
    ...queue.map(it => ({ ...it, phase: 'Pending' as const })),
    lastInterrupted,
    lastSuccess,
  ];
  return { ...facts, promotions: promotions.flatMap(it => it ?? []) };
}

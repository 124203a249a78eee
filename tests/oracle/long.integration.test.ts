import { Setup } from './lib/setup';
import { World } from './lib/World';
import { expectMostlyTrue, spreadEvents } from './lib/longRun';

const EVENTS = Number(process.env.PROMOTIONS_ORACLE_EVENTS ?? 300);

/** Argo CD's annotations work only with its API. */
const WITH_DEPLOYMENTS = (
  [
    ['promoted', 'api'],
    ['promoted', 'kubernetes'],
    ['external', 'api'],
    ['external', 'kubernetes'],
    ['gitless', 'api'],
    ['gitless', 'kubernetes'],
    ['generated', 'api'],
    ['promoted', 'workloads'],
    ['external', 'workloads'],
    ['gitless', 'workloads'],
  ] as const
).flatMap(([kind, transport], n): Setup[] => [
  { kind, transport, sync: 'manual', hasReplicasInGit: n % 2 === 0 },
  { kind, transport, sync: 'automated', hasReplicasInGit: n % 2 === 1 },
]);

/** Without a step that syncs, the tool must deploy each commit by itself. */
const WITH_SELECTORS = (
  ['promoted', 'external', 'gitless', 'generated'] as const
).map((kind, n): Setup => ({
  kind,
  transport: 'selector',
  sync: 'automated',
  hasReplicasInGit: n % 2 === 0,
}));

const WITH_ROLLOUTS: Setup[] = [
  {
    kind: 'external',
    transport: 'workloads',
    sync: 'manual',
    hasRollout: true,
  },
  {
    kind: 'promoted',
    transport: 'selector',
    sync: 'automated',
    hasRollout: true,
  },
  { kind: 'promoted', transport: 'api', sync: 'manual', hasRollout: true },
  { kind: 'external', transport: 'api', sync: 'automated', hasRollout: true },
  { kind: 'generated', transport: 'api', sync: 'manual', hasRollout: true },
  {
    kind: 'external',
    transport: 'kubernetes',
    sync: 'manual',
    hasRollout: true,
  },
];

const SCRIPTS = spreadEvents(
  [...WITH_DEPLOYMENTS, ...WITH_SELECTORS, ...WITH_ROLLOUTS],
  EVENTS,
);

const world = new World();

beforeAll(() => world.start(SCRIPTS), 600_000);
afterAll(() => world.stop(), 120_000);

it(
  `shows what git and the pods have after each of ${EVENTS} events`,
  () => expectMostlyTrue(world, SCRIPTS),
  600_000 + EVENTS * 15_000,
);

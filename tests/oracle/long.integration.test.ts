import { play, Script } from './lib/play';
import { Setup } from './lib/setup';
import { World } from './lib/World';

const EVENTS = Number(process.env.PROMOTIONS_ORACLE_EVENTS ?? 216);
const MIN_SHARE_OF_TRUE_BOARDS = 0.99;
/** Promotions may refuse a request, but a run in which little happens proves little. */
const MAX_SHARE_WITHOUT_EFFECT = 0.1;

/** Annotations work only with Argo CD's API. */
const WITH_DEPLOYMENTS = (
  [
    ['promoted', 'api'],
    ['promoted', 'kubernetes'],
    ['external', 'api'],
    ['external', 'kubernetes'],
    ['gitless', 'api'],
    ['gitless', 'kubernetes'],
    ['generated', 'api'],
  ] as const
).flatMap(([kind, transport], n): Setup[] => [
  { kind, transport, sync: 'manual', hasReplicasInGit: n % 2 === 0 },
  { kind, transport, sync: 'automated', hasReplicasInGit: n % 2 === 1 },
]);

const WITH_ROLLOUTS: Setup[] = [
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

const SETUPS = [...WITH_DEPLOYMENTS, ...WITH_ROLLOUTS];
const SCRIPTS = SETUPS.map(
  (setup): Script => ({
    ...setup,
    // Most events need a second version, and a canary needs a release.
    opening: ['good release'],
    seededEvents: Math.ceil(EVENTS / SETUPS.length) - 1,
  }),
);

const world = new World();

beforeAll(() => world.start(SCRIPTS), 600_000);
afterAll(() => world.stop(), 120_000);

it(
  `shows what git and the pods have after each of ${EVENTS} events`,
  async () => {
    const { report, boards, ...counts } = await play(world, SCRIPTS);
    process.stdout.write(`${report}\n`);

    expect(counts.unproven).toBe(0);
    expect(counts.trueBoards / boards).toBeGreaterThanOrEqual(
      MIN_SHARE_OF_TRUE_BOARDS,
    );
    expect(counts.promoted).toBeGreaterThan(0);
    expect(counts.eventsWithoutEffect / boards).toBeLessThanOrEqual(
      MAX_SHARE_WITHOUT_EFFECT,
    );
  },
  600_000 + EVENTS * 15_000,
);

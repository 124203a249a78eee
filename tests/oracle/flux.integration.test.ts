import { expectMostlyTrue, spreadEvents } from './lib/longRun';
import { Setup } from './lib/setup';
import { World } from './lib/World';

const EVENTS = Number(process.env.PROMOTIONS_ORACLE_EVENTS ?? 98);

const SETUPS = (
  [
    ['promoted', 'flux'],
    ['external', 'flux'],
    ['gitless', 'flux'],
    ['promoted', 'selector'],
    ['external', 'selector'],
    ['gitless', 'selector'],
    ['generated', 'selector'],
  ] as const
).map(([kind, transport], n): Setup => ({
  kind,
  transport,
  sync: 'automated',
  hasReplicasInGit: n % 2 === 0,
}));

const SCRIPTS = spreadEvents(SETUPS, EVENTS);

const world = new World();

beforeAll(() => world.start(SCRIPTS), 600_000);
afterAll(() => world.stop(), 120_000);

it(
  `shows what git and the pods have after each of ${EVENTS} events under Flux`,
  () => expectMostlyTrue(world, SCRIPTS),
  600_000 + EVENTS * 15_000,
);

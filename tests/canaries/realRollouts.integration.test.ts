/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['suite.run'] }] */
import { RealWorld } from './lib/RealWorld';
import { listCases, Suite } from './lib/Suite';
import { situations } from './situations';

const { PROMOTIONS_ROLLOUTS_DIR, PROMOTIONS_ROLLOUTS_RECORD } = process.env;

const world = new RealWorld(Boolean(PROMOTIONS_ROLLOUTS_RECORD));
const cases = listCases(situations);
const suite = new Suite(world, cases);

beforeAll(async () => {
  await world.start(PROMOTIONS_ROLLOUTS_DIR);
  await suite.start();
}, 300_000);
afterAll(() => suite.stop(), 120_000);

it.concurrent.each(
  cases.map(it => [it.situation.title, it.transport, it] as const),
)('%s (%s)', (_title, _transport, item) => suite.run(item), 900_000);

/* eslint jest/expect-expect: ['warn', { assertFunctionNames: ['expect', 'suite.run'] }] */
import { readInstallation } from './lib/installation';
import { ReplayWorld } from './lib/ReplayWorld';
import { listCases, Suite } from './lib/Suite';
import { situations } from './situations';

const world = new ReplayWorld();
const cases = listCases(situations.filter(it => !it.needsSync));
const suite = new Suite(world, cases);

beforeAll(async () => {
  await world.start();
  await suite.start();
}, 300_000);
afterAll(() => suite.stop(), 120_000);

it.concurrent.each(
  cases.map(it => [it.situation.title, it.transport, it] as const),
)('%s (%s)', (_title, _transport, item) => suite.run(item), 400_000);

it('names the variable that the real controller needs', () => {
  expect(() => readInstallation()).toThrow('Set PROMOTIONS_ROLLOUTS_DIR');
});

import { FleetStage } from '../../database/fleet/types';
import { withBehind } from './behind';

const rank = (newer: number) => ({ origin: 'app', newer });
const held = (version: string, newer: number) => ({
  version,
  ranks: [rank(newer)],
});
const stage = (
  version: string,
  newer: number,
  more: Partial<FleetStage> = {},
) => ({ current: [{ version, ...rank(newer) }], ...more }) as FleetStage;

it('is not behind a version that only crashes in an earlier stage', () => {
  const dev = stage('1.1.0', 0, { serving: held('1.0.0', 1) });
  const prod = stage('1.0.0', 1);
  expect(withBehind(prod, [dev, prod])).toMatchObject({
    current: [{ behind: 0 }],
  });
});

it('omits `serving` if `current` says the same', () => {
  const [dev, prod] = [stage('1.1.0', 0), stage('1.0.0', 1)];
  expect(withBehind(prod, [dev, prod]).serving).toBeUndefined();
});

import { until } from '@promotions/testkit/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { LAYOUTS, NEXT_VERSION } from './lib/layouts';
import { LayoutWorld, TIMEOUT_MS } from './lib/LayoutWorld';
import { STAGES } from './lib/setup';

/** How long a policy gets to promote a version that it should not. */
const TEMPTATION_MS = 8000;

const world = new LayoutWorld();
const started = world.start(LAYOUTS);

afterAll(() => world.stop(), 120_000);

it.concurrent.each(LAYOUTS)(
  'proven: with the layout $name, automation waits and says why',
  async layout => {
    await started;
    const { name, says, held = 'prod', repair } = layout;
    const team = world.teamOf(layout);
    const isPromoted = () => world.isInGit(name, held);
    if (layout.suffixes) {
      await team.waitForFinding('prod', /^verified/m);
    }
    await (layout.release ? layout.release(team) : team.push());

    const read = async () => ({
      isPromoted: await isPromoted(),
      dev: await world.readFindings(name, 'dev'),
      prod: await world.readFindings(name, 'prod'),
    });
    // If this times out, the comparison below shows the findings.
    await until(async () => {
      const now = await read();
      return (
        now.isPromoted || STAGES.every(it => says[it]?.test(now[it]) ?? true)
      );
    }, TIMEOUT_MS).catch(() => {});
    await sleep(TEMPTATION_MS);
    expect(await read()).toEqual({
      isPromoted: false,
      dev: expect.stringMatching(says.dev ?? ''),
      prod: expect.stringMatching(says.prod ?? ''),
    });

    if (!repair) {
      return;
    }
    await repair(team);
    await until(() => world.isInGit(name, 'prod'), TIMEOUT_MS);
    await expect(world.readPods(name)).resolves.toEqual([
      layout.podsAfterwards ?? `${NEXT_VERSION} ready`,
    ]);
  },
  900_000,
);

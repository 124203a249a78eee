import { until } from '@promotions/testkit/engine';
import { Journey, toTeam, verified, waitsForMerge } from '../lib/Journey';
import { Target } from '../lib/Target';
import { World } from '../lib/World';

const CHANGED = 'Changed outside Promotions';

type CrashingTarget = Target &
  Required<Pick<Target, 'reconcile'>> & { crash(): unknown };

/** Takes production through reverts, edited pull requests and a crash. */
export async function playReverts(
  journey: Journey,
  world: World<CrashingTarget>,
) {
  const { git, client, pipelineId, service } = world;
  await journey.publish('1.0.0');
  await journey.release('1.0.0');
  await journey.publish('1.1.1', ['Migrate the orders', 'Add coupons']);
  await journey.release('1.1.1');

  await journey.step(
    'The developer starts a rollback',
    () => world.cli('rollback', 'prod'),
    {
      prod: { runs: '1.1.1', label: 'Waiting for merge' },
      notified: waitsForMerge('1.0.0'),
    },
  );
  // Until the request is closed, the same change on main could be its merge.
  await journey.step(
    'The owner reverts by hand and closes the pull request',
    async () => {
      await git.revert('prod');
      await world.pollGit();
      await world.target.reconcile(world.backend);
      await git.closePullRequest();
    },
    {
      prod: {
        runs: '1.0.0',
        revertedByHand: '1.1.1',
        label: CHANGED,
        says: /changed prod to 1.0.0/,
      },
      notified: toTeam('changed-outside', /prod to 1.0.0/),
    },
  );

  await journey.publish('1.1.2', ['Fix the coupons']);
  await journey.release('1.1.2');

  await journey.publish('1.2.0');
  await journey.propose('1.2.0');
  await journey.step(
    "The developer rolls back while the fix's pull request is open",
    async () => {
      const fix = git.pullRequest;
      await world.cli('rollback', 'prod', '1.0.0');
      await until(() => git.pullRequest !== fix);
    },
    {
      notified: [
        /^developer promotion-ended: .*1.2.0 to prod was superseded/,
        ...waitsForMerge('1.0.0'),
      ],
    },
  );
  expect(git.pullRequest.title).toMatch(/^Roll back \S+ in prod to 1\.0\.0$/);
  expect(git.pullRequest.body).toMatch(/^Rolls back prod to 1\.0\.0/);
  await journey.step('A reviewer merges the rollback', () => git.merge(), {
    prod: verified('1.0.0'),
    notified: [
      /^owner rolled-back: .*1.0.0/,
      /^developer promotion-ended: .*rolled back to 1.0.0/,
    ],
  });
  const marksOf = async (version: string) =>
    Object.keys(
      (await client.getFreight(pipelineId, version)).status.rolledBackFrom ??
        {},
    );
  expect(await marksOf('1.1.2')).toEqual(['prod']);
  expect(await marksOf('1.2.0')).toEqual([]);

  await journey.step(
    'The developer promotes the approved fix again',
    () => world.cli('promote', 'prod', '1.2.0'),
    {
      prod: { runs: '1.0.0', label: 'Waiting for merge' },
      notified: waitsForMerge('1.2.0'),
    },
  );
  const { head, number } = git.pullRequest;
  const says = new RegExp(`ull request #?${number}`);
  await journey.step(
    'A reviewer changes the version and squashes',
    async () => {
      const { digest } = service.buildOf('1.1.1')!;
      await git.editImage('prod', { newTag: '1.1.1', digest }, head);
      await git.merge('squash');
      // The target reports before the promotion has seen the merge.
      await world.target.reconcile(world.backend);
    },
    {
      prod: { runs: '1.1.1', label: CHANGED, says },
      notified: [
        ...toTeam('changed-outside', says),
        /^developer promotion-ended: .*1.2.0 was replaced/,
      ],
    },
  );
  await journey.step('The pods crash', () => world.target.crash(), {
    prod: { runs: '1.1.1', label: 'Unhealthy' },
    notified: toTeam('stage-unhealthy', /prod is unhealthy/),
  });
}

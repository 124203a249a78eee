import { mockCredentials } from '@backstage/backend-test-utils';
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';
import { Train } from '@promotions/backstage-plugin-promotions-common';
import { until } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import { JOURNEY_TIMEOUT_MS } from './lib/Journey';
import { Shop } from './lib/Shop';

jest.setTimeout(JOURNEY_TIMEOUT_MS);

const shop = new Shop();
beforeAll(() => shop.start());
afterAll(() => shop.stop());

/** Runs `promotions train` as a user, with JSON output. */
async function train(user: string, ...args: string[]) {
  const env = {
    PROMOTIONS_URL: shop.backend.baseUrl,
    PROMOTIONS_TOKEN: mockCredentials.user.token(`user:default/${user}`),
  };
  const { code, stdout } = await runCli(['train', ...args, '--json'], { env });
  return { code, ...(JSON.parse(stdout) as { train: Train; message: string }) };
}

/** Approves whatever waits, until a member has opened its pull request. */
function approveUntilPullRequest(id: string) {
  return until(async () => {
    const { members } = (await train('rita', 'status', id)).train;
    if (members.some(it => it.actions.includes('approve'))) {
      await train('rita', 'approve', id);
    }
    return members.some(it => it.pullRequest);
  });
}

const statesOf = ({ members }: Train) =>
  members.map(it => `${it.pipeline.name} ${it.state}`);

it('releases a migration, an API and a frontend in order, and takes back all but the migration', async () => {
  await shop.publish('2.0.0');
  shop.crash('web', '2.0.0');

  const created = await train(
    'ada',
    'create',
    '--system',
    'shop',
    '--to',
    'production',
  );
  expect(created).toMatchObject({
    code: 0,
    message: expect.stringContaining('approval'),
  });
  const { id } = created.train;

  // The API goes through a pull request, which only opens after the migration has run.
  await approveUntilPullRequest(id);
  expect(await shop.versionsInCluster()).toEqual({
    migrate: '2.0.0',
    api: '1.0.0',
    web: '1.0.0',
  });
  await shop.gitops.merge(1);

  const stopped = await train('ada', 'status', id, '--wait', '--timeout', '4m');
  expect([stopped.code, statesOf(stopped.train)]).toEqual([
    1,
    ['migrate released', 'api released', 'web failed'],
  ]);

  const { train: undo } = await train('ada', 'rollback', id);
  // Nobody has approved the versions that production had before its first promotion.
  await approveUntilPullRequest(undo.id);
  await shop.gitops.merge(2);
  const undone = await train(
    'ada',
    'status',
    undo.id,
    '--wait',
    '--timeout',
    '4m',
  );

  expect([undone.code, statesOf(undone.train)]).toEqual([
    0,
    ['web released', 'api released', 'migrate leftOut'],
  ]);
  expect(await shop.versionsInCluster()).toEqual({
    migrate: '2.0.0',
    api: '1.0.0',
    web: '1.0.0',
  });
  expect(await shop.changesInProduction()).toEqual([
    'migrate',
    'api',
    'web',
    'web',
    'api',
  ]);
});

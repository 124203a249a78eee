import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { MARKERS, restForgeContract } from '@promotions/testkit/rest-forge';
import { evaluation, SimulatedAzure } from './__testUtils__/SimulatedAzure';
import { AzureDevOps } from './AzureDevOps';

const forge = new SimulatedAzure();
const call = () => forge.call({ username: 'pat' });
const provider = () => {
  const integrations = { azure: [{ host: forge.host }] };
  return new AzureDevOps(
    ScmIntegrations.fromConfig(new ConfigReader({ integrations })).azure,
  );
};

const { open, get, merge } = restForgeContract(forge, {
  provider,
  call,
  squash: 'squash',
});

describe('Azure DevOps', () => {
  beforeEach(() => open(`Why\n\n${MARKERS}\n`));

  it('waits for a reviewer who requested changes', async () => {
    forge.pulls[0].needsChanges = true;
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining('ada, who requested changes'),
    });
  });

  it('accepts an Entra ID token, and a URL without the project', async () => {
    const short = forge.call(
      { username: 'token', scheme: 'Bearer' },
      `${forge.origin}/acme/_git/shop`,
    );
    expect(await provider().get(short, 1)).toEqual(await get());
  });

  it('reports a conflict with the pull request', async () => {
    expect((await get()).conflict).toBeUndefined();
    await forge.commit({ 'a.txt': 'a: 3\n' });
    expect((await get()).conflict).toBe('confirmed');
  });

  it('treats the sign-in page as rejected credentials', async () => {
    forge.intercept = () => ({ status: 203, body: '<html>' });
    await expect(get()).rejects.toThrow('rejected the credentials');
  });

  it('requests a completion once, and waits until it is done', async () => {
    forge.stuckAt = { mergeStatus: 'queued' };
    for (let attempt = 0; attempt < 2; attempt++) {
      expect(await merge()).toMatchObject({
        state: 'waiting',
        unattended: true,
      });
    }
    expect(forge.completions).toHaveLength(1);
    expect(await get()).not.toHaveProperty('mergeCommit');
    await forge.merge(1);
    expect(await merge()).toEqual({
      state: 'merged',
      mergeCommit: await forge.head('main'),
    });
  });

  it('shows why a completion failed, and retries it', async () => {
    forge.stuckAt = { mergeStatus: 'failure', mergeFailureMessage: 'Too big.' };
    await merge();
    expect(await merge()).toEqual({
      state: 'waiting',
      message: 'Pull request #1 cannot be merged yet: Too big.',
    });
    expect(forge.completions).toHaveLength(2);
  });

  it('waits if a policy starts to block after it was read', async () => {
    forge.beforeMerge = async () => (forge.requires.approval = true);
    expect(await merge({ bypass: true })).toEqual({
      state: 'waiting',
      message: expect.stringContaining('minimum number of approvals'),
    });
  });

  it('bypasses reviews, but no other policy', async () => {
    forge.requires.approval = true;
    forge.evaluations = [evaluation('workItem', 'rejected')];
    expect(await merge({ bypass: true })).toEqual({
      state: 'waiting',
      message: 'Pull request #1 is blocked by: Work item linking.',
    });
    forge.evaluations[0].configuration.isBlocking = false;
    expect(await merge({ bypass: true })).toMatchObject({ state: 'merged' });
    expect(forge.completions).toMatchObject([{ bypassPolicy: true }]);
  });

  it.each([
    ['has expired', { context: { isExpired: true } }],
    ['is manual', { settings: { manualQueueOnly: true } }],
  ])('needs a user for a required build that %s', async (_, details) => {
    forge.evaluations = [evaluation('build', 'queued', details)];
    expect(await merge()).toEqual({
      state: 'waiting',
      message: 'Pull request #1 is blocked by: Build (queue it).',
    });
    forge.evaluations[0].configuration.isBlocking = false;
    expect(await merge()).toMatchObject({ state: 'merged' });
  });

  it('attributes a squashed commit to the promotion', async () => {
    const trailers = 'Promotion: p1\nPromotion-Step: p1/commit';
    await merge({ method: 'squash', readTrailers: async () => trailers });
    expect(await forge.git('log', '-1', '--format=%B', 'main')).toBe(
      `Merged PR 1: Two\n\n${MARKERS}\n\n${trailers}`,
    );
  });

  it('adds each label once', async () => {
    for (const labels of [['deploy'], ['deploy', 'prod']]) {
      await provider().addLabels(call(), { number: 1, labels });
    }
    expect(forge.pulls[0].labels).toEqual(['deploy', 'prod']);
  });

  it('reads a push under both URLs of the repository', () => {
    const event = { topic: 'azureDevOps.git.push', ...forge.webhook() };
    expect(provider().webhooks.read(event)).toEqual({
      kind: 'push',
      repository: `https://${forge.host}/acme/shop/_git/shop`,
      aliases: [`https://${forge.host}/acme/_git/shop`],
    });
  });
});

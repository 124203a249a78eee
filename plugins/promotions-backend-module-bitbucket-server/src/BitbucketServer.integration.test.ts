import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { MARKERS, restForgeContract } from '@promotions/testkit/rest-forge';
import { SimulatedServer } from './__testUtils__/SimulatedServer';
import { BitbucketServer } from './BitbucketServer';

const forge = new SimulatedServer();
const call = () => forge.call({ username: 'bot' });
const provider = () => {
  const apiBaseUrl = `${forge.origin}/bitbucket/rest/api/1.0`;
  const integrations = { bitbucketServer: [{ host: forge.host, apiBaseUrl }] };
  return new BitbucketServer(
    ScmIntegrations.fromConfig(new ConfigReader({ integrations }))
      .bitbucketServer,
  );
};

const { open, get, merge, report } = restForgeContract(forge, {
  provider,
  call,
  squash: 'squash',
});

describe('Bitbucket Data Center', () => {
  beforeEach(() => open(`Why\n\n${MARKERS}\n`));

  it('waits for a reviewer who requested changes', async () => {
    forge.pulls[0].needsChanges = true;
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining('ada, who requested changes'),
    });
  });

  it('writes no HTML comments', () => {
    expect(forge.pulls[0].description).not.toContain('<!--');
  });

  it.each(['/bitbucket/scm/granted/a', '/bitbucket/scm', ''])(
    'rejects a repository below the path "%s"',
    async prefix => {
      const url = `${forge.origin}${prefix}/scm/ACME/deploy.git`;
      const repository = { ...call().repository, url };
      await expect(
        provider().get({ ...call(), repository }, 1),
      ).rejects.toThrow('is not a Bitbucket clone URL');
    },
  );

  it('distinguishes a missing permission from rejected credentials', async () => {
    forge.intercept = () => ({
      status: 401,
      headers: { 'x-ausername': 'bot' },
    });
    await expect(get()).rejects.toThrow('lack permission');
  });

  it('rebases a branch that must be fast-forwarded, once', async () => {
    const { head } = await get();
    forge.strategies = ['ff-only'];
    await forge.commit({ 'b.txt': 'b\n' });
    expect(await merge({ method: 'rebase' })).toMatchObject({ behind: true });
    await provider().updateBranch(call(), { number: 1, head });
    const { version } = await get().then(() => ({ ...forge.pulls[0] }));
    await provider().updateBranch(call(), { number: 1, head });
    expect(forge.pulls[0].version).toBe(version);
    expect(await merge({ method: 'rebase' })).toMatchObject({
      state: 'merged',
    });
  });

  it('leaves a rebase that fails to a user', async () => {
    await forge.commit({ 'a.txt': 'a: 3\n' });
    const error = await provider()
      .updateBranch(call(), await get())
      .catch(thrown => thrown);
    expect(error.message).toContain('encountered conflicts');
    expect(isTerminal(error)).toBe(true);
  });

  it('fails for an optional build only if a veto is about failed builds', async () => {
    forge.requires.build = true;
    await report('lint', 'failed');
    expect(await merge()).toMatchObject({ state: 'waiting' });
    forge.vetoes.push({
      summaryMessage: 'Not all required builds are successful yet',
      detailedMessage:
        'You cannot merge this pull request while it has failed builds.',
    });
    expect(await merge()).toMatchObject({ state: 'impossible' });
  });

  it('waits after a veto that was not predicted', async () => {
    forge.beforeMerge = async () => (forge.requires.approval = true);
    expect(await merge()).toEqual({
      state: 'waiting',
      message: expect.stringContaining('has been vetoed'),
    });
  });

  it('reports a push that was merged along with the expected commit', async () => {
    forge.beforeMerge = () => forge.commit({ 'b.txt': 'b\n' }, 'change/one');
    expect(await merge()).toMatchObject({
      state: 'impossible',
      message: expect.stringContaining('was merged at'),
    });
  });

  it('adds a reviewer once, keeps it in an edit, and rejects an unknown one', async () => {
    const review = (name: string) =>
      provider().requestReviews(call(), { number: 1, reviewers: [name] });
    await review('ada');
    await review('ada');
    expect(isTerminal(await review('nobody').catch(error => error))).toBe(true);
    for (const title of ['Three', 'Four']) {
      await provider().edit(call(), { number: 1, title, body: '' });
    }
    expect(forge.pulls[0].reviewers).toEqual(['ada']);
  });

  it('reads a push under the clone URL and the URL of the pages', () => {
    const { key, eventPayload } = forge.webhook();
    const topic = `bitbucketServer.${key}`;
    expect(provider().webhooks.read({ topic, eventPayload })).toEqual({
      kind: 'push',
      repository: `${forge.origin}/bitbucket/scm/ACME/deploy.git`,
      aliases: [`${forge.origin}/bitbucket/projects/ACME/repos/deploy`],
    });
  });
});

import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import {
  isTerminal,
  promotionsExtensionPoint,
  pullRequestsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { MARKERS, restForgeContract } from '@promotions/testkit/rest-forge';
import cloudModule from '.';
import { ADA, GIT_USER, SimulatedCloud } from './__testUtils__/SimulatedCloud';
import { BitbucketCloud } from './BitbucketCloud';

const forge = new SimulatedCloud();
const call = () => forge.call({ username: GIT_USER });
const provider = () => forge.provider();

const { open, get, merge } = restForgeContract(forge, {
  provider,
  call,
  squash: 'squash',
});

describe('Bitbucket Cloud', () => {
  beforeEach(() => open(`Why\n\n${MARKERS}\n`));

  it('waits for a reviewer who requested changes', async () => {
    forge.pulls[0].needsChanges = true;
    expect(await merge()).toMatchObject({
      state: 'waiting',
      message: expect.stringContaining('ada, who requested changes'),
    });
  });

  it('is registered for bitbucket.org', async () => {
    const added: BitbucketCloud[] = [];
    const add = (each: unknown) => added.push(each as BitbucketCloud);
    const backend = await startTestBackend({
      extensionPoints: [
        [promotionsExtensionPoint, { addForge: add }],
        [pullRequestsExtensionPoint, { addProvider: add }],
      ],
      features: [cloudModule, mockServices.rootConfig.factory()],
    });
    await backend.stop();
    const handles = (url: string) => added.map(each => each.handles(url));
    expect(handles('https://bitbucket.org/acme/a.git')).toEqual([true, true]);
    expect(handles('https://github.com/acme/a.git')).toEqual([false, false]);
  });

  it.each([
    ['x-token-auth', 'Bearer other'],
    [GIT_USER, 'Bearer other'],
    ['ada', `Basic ${btoa('ada:other')}`],
  ])('sends another token of user %s as %s', async (username, expected) => {
    const sent: unknown[] = [];
    const { repository, signal } = call();
    const credentials = { username, password: 'other' };
    const request = provider().get(
      {
        signal,
        repository: { ...repository, credentials },
        outbound: {
          fetch: (url, options) => {
            sent.push(options.headers?.authorization);
            return call().outbound.fetch(url, options);
          },
        },
      },
      1,
    );
    await expect(request).rejects.toThrow('rejected the credentials');
    expect(sent).toEqual([expected]);
  });

  it('writes no HTML comments', () => {
    const [, markers] = forge.pulls[0].description.trim().split('\n\n');
    expect(markers).toMatch(/^(\[\/\/]: # \(Promotion-.*\)\n?){3}$/);
  });

  it('reports a push that was merged along with the expected commit', async () => {
    forge.beforeMerge = () => forge.commit({ 'b.txt': 'b\n' }, 'change/one');
    expect(await merge()).toEqual({
      state: 'impossible',
      message: expect.stringMatching(
        /was merged at \w{12}, but \w{12} was exp/,
      ),
    });
  });

  it('follows checks that are not enforced, unless it bypasses approvals', async () => {
    forge.enforces = false;
    forge.requires = { approval: true, build: true };
    expect(await merge({ bypass: true })).toMatchObject({
      message: 'Pull request #1 is blocked by: minimum successful builds.',
    });
    forge.requires.build = false;
    expect(await merge()).toMatchObject({ state: 'waiting' });
    expect(await merge({ bypass: true })).toMatchObject({ state: 'merged' });
  });

  it('waits for a custom check, unless the merge starts it', async () => {
    const check = {
      status: 'PENDING',
      blocking: true,
      check: { name: 'Scan' },
    };
    forge.checks = [{ ...check, type: 'custom_pre_merge_check' }];
    expect(await merge()).toEqual({
      state: 'waiting',
      message: 'Pull request #1 is blocked by: Scan.',
      unattended: true,
    });
    forge.checks = [{ ...check, type: 'custom_on_merge_check' }];
    expect(await merge()).toMatchObject({ state: 'merged' });
  });

  it('reports a branch that is behind', async () => {
    forge.checks = [
      {
        type: 'standard_merge_check',
        status: 'FAILED',
        blocking: true,
        check: { kind: 'maximum_commits_behind' },
      },
    ];
    expect(await merge()).toMatchObject({ behind: true });
    forge.checks = [];
    await forge.commit({ 'b.txt': 'b\n' });
    expect(await merge({ method: 'rebase' })).toMatchObject({ behind: true });
  });

  it('explains a refusal that the checks did not predict', async () => {
    forge.beforeMerge = async () => (forge.requires.approval = true);
    expect(await merge()).toEqual({
      state: 'waiting',
      message: 'Pull request #1 cannot be merged yet: 1 failed merge check',
    });
    forge.requires.approval = false;
    forge.beforeMerge = () => forge.commit({ 'a.txt': 'a: 3\n' });
    expect(await merge()).toMatchObject({ state: 'impossible' });
  });

  it('waits for a merge that continues in the background', async () => {
    forge.defers = 'task';
    expect(await merge()).toMatchObject({ state: 'waiting', unattended: true });
    await forge.merge(1);
    expect(await merge()).toMatchObject({ state: 'merged' });
  });

  it('does not return to a merge queue that has removed it', async () => {
    forge.defers = 'queue';
    expect(await merge()).toMatchObject({ state: 'waiting', queued: true });
    expect(await merge({ queued: true })).toMatchObject({ queued: true });
    forge.isQueued = false;
    expect(await merge({ queued: true })).toMatchObject({
      state: 'impossible',
    });
  });

  it('adds a reviewer once, keeps it in an edit, and rejects an unknown one', async () => {
    const review = (id: string) =>
      provider().requestReviews(call(), { number: 1, reviewers: [id] });
    await review(ADA.account_id);
    await review(ADA.uuid);
    expect((await get()).body).toContain(MARKERS);
    expect(isTerminal(await review('nobody').catch(error => error))).toBe(true);
    await provider().edit(call(), { number: 1, title: 'Three', body: '' });
    expect(forge.pulls[0].reviewers).toEqual(['ada']);
  });

  it('reads pushes and build statuses from webhooks', () => {
    const { eventPayload } = forge.webhook();
    const read = (rest: object) =>
      provider().webhooks.read({
        topic: 'bitbucketCloud.repo:push',
        eventPayload: { ...eventPayload, ...rest },
      });
    const repository = `${forge.origin}/acme/deploy`;
    const commit = 'a'.repeat(40);
    const href = `${forge.origin}/2.0/repositories/acme/deploy/commit/${commit}`;
    expect(read({})).toEqual({ kind: 'push', repository });
    expect(read({ commit_status: { links: { commit: { href } } } })).toEqual({
      kind: 'status',
      repository,
      commit,
    });
  });
});

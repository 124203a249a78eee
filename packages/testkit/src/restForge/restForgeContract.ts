/* eslint-disable jest/no-export -- the tests of each forge run these */
import {
  ForgeCall,
  ForgeProvider,
  MergeRequest,
  PullRequestProvider,
} from '@promotions/backstage-plugin-promotions-node';
import { pullRequestContract } from '../forges';
import { RestForge } from './RestForge';

type Provider = PullRequestProvider &
  Required<
    Pick<PullRequestProvider, 'close' | 'edit' | 'findOpen' | 'setDraft'>
  > &
  Required<Pick<ForgeProvider, 'statuses' | 'webhooks'>>;

const BRANCHES = { sourceBranch: 'change/one', targetBranch: 'main' };

export const MARKERS = [
  `<!-- Promotion-Delete-Branch: ${'a'.repeat(32)} -->`,
  '<!-- Promotion-Step: 01ARZ3NDEKTSV4RRFFQ69G5FAV/open -->',
  `<!-- Promotion-Place: ${'b'.repeat(32)} -->`,
].join('\n');

/**
 * Runs the simulated forge for a test file, and declares the pull request
 * contract and the tests of branch rules and statuses.
 *
 * @param options - `squash` is the forge's name of that strategy
 * @returns helpers for the pull request with the number 1
 */
export function restForgeContract<P extends Provider>(
  forge: RestForge,
  options: { provider(): P; call(): ForgeCall; squash: string },
) {
  const { provider, call } = options;
  const open = (body = 'Why') =>
    provider().open(call(), { ...BRANCHES, title: 'Two', body });
  const get = () => provider().get(call(), 1);
  const merge = async (change: Partial<MergeRequest> = {}) =>
    provider().merge(call(), {
      number: 1,
      method: 'merge',
      head: (await forge.head('change/one'))!,
      ...change,
    });
  const report = async (name: string, state: 'pending' | 'passed' | 'failed') =>
    forge.builds.push({
      commit: (await forge.head('change/one'))!,
      name,
      state,
    });

  beforeAll(() => forge.start());
  beforeEach(() => forge.reset());
  // eslint-disable-next-line jest/no-standalone-expect
  afterEach(() => expect([...forge.violations]).toEqual([]));
  afterAll(() => forge.stop());

  pullRequestContract(() => ({
    forge,
    provider: provider(),
    call: call(),
    commentsOf: number => forge.pulls[number - 1].comments,
  }));

  describe('lists', () => {
    it('include the markers of a long description', async () => {
      await open(`${'Why '.repeat(500)}\n\n${MARKERS}\n`);
      const [found] = await provider().find(call(), BRANCHES);
      const [listed] = await provider().findOpen(call(), 'main');
      for (const { body } of [found, listed, await get()]) {
        expect(body).toContain(MARKERS);
      }
    });

    it('follow pages, and exclude forks', async () => {
      await open();
      for (let number = 2; number <= 120; number++) {
        forge.pulls.push({ ...forge.pulls[0], number, isFork: number === 119 });
      }
      const found = await provider().findOpen(call(), 'main');
      expect(found.map(({ number }) => number)).toEqual([
        120,
        ...Array.from({ length: 118 }, (_, index) => 118 - index),
      ]);
    });
  });

  describe('a merge', () => {
    beforeEach(() => open());

    it('waits for the required build, and then for approval', async () => {
      forge.requires = { approval: true, build: true };
      await report('ci', 'pending');
      expect(await merge()).toEqual({
        state: 'waiting',
        message: 'Pull request #1 is waiting for ci.',
        unattended: true,
      });
      await report('ci', 'passed');
      expect(await merge()).toEqual({
        state: 'waiting',
        message: expect.stringMatching(/is blocked by: .*(approv|review)/i),
      });
      forge.requires.approval = false;
      expect(await merge()).toMatchObject({ state: 'merged' });
    });

    it('waits for a required build that has not started', async () => {
      forge.requires.build = true;
      expect(await merge()).toMatchObject({
        state: 'waiting',
        unattended: true,
      });
    });

    it('is impossible after a failed build only if that is required', async () => {
      forge.requires.build = true;
      await report('ci', 'failed');
      expect(await merge({ bypass: true })).toEqual({
        state: 'impossible',
        message: 'Pull request #1 cannot be merged: ci failed.',
      });
      forge.requires.build = false;
      expect(await merge()).toMatchObject({ state: 'merged' });
    });

    it('waits for a draft', async () => {
      forge.pulls[0].isDraft = true;
      expect(await merge()).toEqual({
        state: 'waiting',
        message: expect.stringContaining('is a draft'),
      });
    });

    it('uses only an allowed method', async () => {
      forge.strategies = [options.squash];
      expect(await merge()).toMatchObject({
        state: 'impossible',
        methodRefused: true,
      });
      expect(await merge({ method: 'squash' })).toMatchObject({
        state: 'merged',
      });
      expect(await forge.git('rev-list', '--merges', 'main')).toBe('');
    });

    it('does not include a push that the pull request does not show yet', async () => {
      const { head } = await get();
      forge.lags = true;
      const pushed = await forge.commit({ 'b.txt': 'b\n' }, 'change/one');
      expect(await get()).toMatchObject({ head: pushed });
      for (const expected of [pushed, head]) {
        expect(await merge({ head: expected })).toMatchObject({
          state: 'waiting',
          message: 'Pull request #1 has just changed.',
        });
      }
      expect(await forge.file('a.txt')).toBe('a: 1');
    });
  });

  describe('build statuses', () => {
    it('are the latest of a commit, branch or annotated tag', async () => {
      await report('ci', 'failed');
      await report('ci', 'passed');
      await report('lint', 'pending');
      await report('scan', 'failed');
      await forge.git('tag', '--force', '-m', 'One', 'v1', 'change/one');
      for (const ref of [
        (await forge.head('change/one'))!,
        'change/one',
        'v1',
      ]) {
        const { statuses, incomplete } = await provider().statuses(call(), ref);
        expect(incomplete).toBeUndefined();
        expect(statuses.sort((a, b) => a.name.localeCompare(b.name))).toEqual([
          { name: 'ci', state: 'passed', url: 'https://ci.test/ci' },
          { name: 'lint', state: 'pending', url: 'https://ci.test/lint' },
          { name: 'scan', state: 'failed', url: 'https://ci.test/scan' },
        ]);
      }
    });

    it('are marked as incomplete beyond the limit', async () => {
      const commit = (await forge.head('main'))!;
      for (let index = 0; index < 1_001; index++) {
        forge.builds.push({ commit, name: `job-${index}`, state: 'passed' });
      }
      const { statuses, incomplete } = await provider().statuses(
        call(),
        commit,
      );
      expect(incomplete).toContain(`Only the first ${statuses.length} `);
      expect(new Set(statuses.map(({ name }) => name)).size).toBe(
        statuses.length,
      );
    });

    it('cannot be read for an unknown ref', async () => {
      await expect(provider().statuses(call(), 'change')).rejects.toThrow(
        'Branch or tag "change" not found',
      );
    });
  });

  it('ignores a webhook that it does not understand', () => {
    const { topics, read } = provider().webhooks;
    for (const eventPayload of [null, 'text', {}, { repository: {} }]) {
      expect(read({ topic: topics[0], eventPayload })).toBeUndefined();
    }
  });

  it('rejects a URL that is not that of a repository', async () => {
    const repository = { ...call().repository, url: `${forge.origin}/acme` };
    await expect(provider().get({ ...call(), repository }, 1)).rejects.toThrow(
      'Expected a URL like',
    );
  });

  return { open, get, merge, report };
}

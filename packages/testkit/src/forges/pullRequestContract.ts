/* eslint-disable jest/no-export -- the tests of each forge run these */
import {
  ForgeCall,
  isTerminal,
  PullRequestProvider,
} from '@promotions/backstage-plugin-promotions-node';

/** A response of a simulated forge. */
export interface ForgeResponse {
  status: number;
  body?: unknown;
  headers?: Record<string, string>;
}

type ContractProvider = PullRequestProvider &
  Required<
    Pick<PullRequestProvider, 'close' | 'edit' | 'findOpen' | 'setDraft'>
  >;

/** A simulated forge with one repository, as the contract tests use it. */
export interface SimulatedForge {
  commit(files: Record<string, string>): Promise<string>;
  head(branch: string): Promise<string | undefined>;
  file(path: string): Promise<string>;
  /** Closes the pull request, as a user would. */
  close(number: number): Promise<unknown>;
  merge(number: number): Promise<unknown>;
  intercept(
    moment: 'before' | 'after',
    request: string,
  ): ForgeResponse | 'cut' | 'hang' | undefined;
}

/**
 * Contract tests for the behavior that the steps require of every forge. Before
 * each test, `a.txt` must be `a: 1` on `main` and `a: 2` on `change/one`, and
 * no pull request may exist.
 */
export function pullRequestContract(
  current: () => {
    forge: SimulatedForge;
    provider: ContractProvider;
    call: ForgeCall;
    commentsOf(number: number): unknown[] | Promise<unknown[]>;
  },
): void {
  describe('the pull request contract', () => {
    const branches = { sourceBranch: 'change/one', targetBranch: 'main' };
    let forge: SimulatedForge;
    let provider: ContractProvider;
    let call: ForgeCall;
    const open = () =>
      provider.open(call, { ...branches, title: 'Two', body: 'Why' });
    const get = () => provider.get(call, 1);
    const close = () => provider.close(call, { number: 1, comment: 'Old.' });
    const merge = async (change = {}) =>
      provider.merge(call, {
        number: 1,
        head: (await get()).head,
        method: 'merge',
        ...change,
      });
    const dropResponseTo = (pattern: RegExp) => {
      forge.intercept = (moment, request) =>
        moment === 'after' && pattern.test(request) ? 'cut' : undefined;
    };
    const errorFor = (response: ForgeResponse) => {
      forge.intercept = () => response;
      return get().catch(error => error);
    };

    beforeEach(async () => {
      ({ forge, provider, call } = current());
      await open();
    });

    it('finds pull requests by branch in any state, newest first', async () => {
      const first = await get();
      expect(first).toEqual({
        id: expect.any(String),
        number: 1,
        url: expect.stringMatching(/^http.*\/1$/),
        state: 'open',
        title: 'Two',
        body: 'Why',
        ...branches,
        head: await forge.head('change/one'),
      });
      await forge.close(1);
      const second = await open();
      // The forge checks for conflicts in the background.
      const stable = (pull: object) => ({ ...pull, conflict: undefined });
      expect((await provider.find(call, branches)).map(stable)).toEqual(
        [second, { ...first, state: 'closed' }].map(stable),
      );
      expect((await provider.findOpen(call, 'main')).map(stable)).toEqual([
        stable(second),
      ]);
      for (const other of [{ sourceBranch: 'x' }, { targetBranch: 'x' }]) {
        expect(await provider.find(call, { ...branches, ...other })).toEqual(
          [],
        );
      }
    });

    it('throws a retryable error if the pull request already exists', async () => {
      const error = await open().catch(thrown => thrown);
      expect(error.message).toContain('already exists');
      expect(isTerminal(error)).toBe(false);
    });

    it('updates the title and description', async () => {
      const texts = { number: 1, title: 'Three', body: 'Ü <!-- mark -->' };
      await provider.edit(call, texts);
      expect(await get()).toMatchObject(texts);
    });

    it('marks a draft, which is not merged, and restores the pull request', async () => {
      const setDraft = (draft: boolean) =>
        provider.setDraft(call, { number: 1, draft });
      await setDraft(true);
      const { title } = await setDraft(true);
      await provider.edit(call, { number: 1, title, body: 'Frozen' });
      expect(await get()).toMatchObject({ draft: true });
      expect(await merge()).toMatchObject({ state: 'waiting' });

      await setDraft(false);
      expect((await setDraft(false)).title).toBe('Two');
      const { draft, ...ready } = await get();
      expect(draft).toBeUndefined();
      expect(ready).toMatchObject({ title: 'Two', body: 'Frozen' });
    });

    it('names the user who merged', async () => {
      await forge.merge(1);
      expect((await get()).mergedBy).toMatch(/^(ada|admin)$/);
    });

    it('merges once and returns the commit, even if the response was lost', async () => {
      dropResponseTo(/^PUT |^PATCH |^POST .*\/merge$/);
      await expect(merge()).rejects.toThrow();
      const merged = { state: 'merged', mergeCommit: await forge.head('main') };
      expect(await merge()).toEqual(merged);
      expect(await get()).toMatchObject(merged);
      expect(await forge.file('a.txt')).toBe('a: 2');
    });

    it('reports a conflict as impossible to merge', async () => {
      await forge.commit({ 'a.txt': 'a: 3\n' });
      expect(await merge()).toEqual({
        state: 'impossible',
        message: expect.stringContaining(
          '1 conflicts with branch "main". Promote again to start from its current state.',
        ),
      });
    });

    it('reports a closed pull request as impossible to merge', async () => {
      await forge.close(1);
      expect(await merge()).toMatchObject({ state: 'impossible' });
    });

    it('merges only the expected head commit', async () => {
      expect(await merge({ head: 'a'.repeat(40) })).toMatchObject({
        state: 'waiting',
      });
      expect(await forge.file('a.txt')).toBe('a: 1');
    });

    it('comments only once when closing is retried', async () => {
      dropResponseTo(/^POST /);
      await expect(close()).rejects.toThrow();
      forge.intercept = () => undefined;
      expect(await close()).toMatchObject({ number: 1, state: 'closed' });
      expect(await close()).toMatchObject({ state: 'closed' });
      expect(await current().commentsOf(1)).toEqual(['Old.']);
    });

    it('does not close a merged pull request', async () => {
      await forge.merge(1);
      expect(await close()).toMatchObject({ state: 'merged' });
      expect(await current().commentsOf(1)).toEqual([]);
    });

    it('distinguishes client errors from outages, and redacts the token', async () => {
      const token = call.repository.credentials!.password;
      // The second token spans the point where the text is truncated.
      const body = { message: token.padEnd(290) + token };
      for (const [status, message] of [
        [401, 'rejected the credentials'],
        [403, 'lack permission'],
        [404, 'does not exist, or'],
        [422, 'rejected the request'],
        [500, 'returned HTTP 500'],
        [503, 'returned HTTP 503'],
        [200, 'invalid response'],
      ] as const) {
        const error = await errorFor({ status, body });
        expect(error.message).toContain(message);
        expect(error.message).not.toContain(token.slice(0, 8));
        expect(isTerminal(error)).toBe(status >= 400 && status < 500);
      }
    });

    it('honors Retry-After, clamped between a second and an hour', async () => {
      for (const [after, retryAfterMs] of [
        ['7', 7_000],
        ['0', 1_000],
        ['999999', 3_600_000],
        ['soon', 60_000],
      ] as const) {
        expect(
          await errorFor({ status: 429, headers: { 'retry-after': after } }),
        ).toMatchObject({ name: 'ForgeBusyError', retryAfterMs });
      }
    });

    it('sends no request without credentials', async () => {
      call = { ...call, repository: { url: call.repository.url } };
      await expect(get()).rejects.toThrow('No credentials');
    });
  });
}

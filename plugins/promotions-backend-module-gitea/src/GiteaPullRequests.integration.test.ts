import { createBackendModule } from '@backstage/backend-plugin-api';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import {
  ForgeCall,
  ForgeDeployment,
  MergeRequest,
  pullRequestsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { registerModules } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import {
  branchRulesContract,
  grantedCall,
  pullRequestContract,
} from '@promotions/testkit/forges';
import { PASSWORD, TestGitea } from './__testUtils__/TestGitea';
import { TestRepository } from './__testUtils__/TestRepository';
import { GiteaApi } from './GiteaApi';
import { GiteaPullRequests } from './GiteaPullRequests';
import { readStatuses, statusReports } from './statuses';

jest.setTimeout(120_000);

let time = Date.now();
let repository: TestRepository;

/**
 * Waits like a step while Gitea checks for conflicts in the background. Skips
 * the grace period only for a real conflict: otherwise, a slow check would cause
 * an update of the branch.
 */
class PatientProvider extends GiteaPullRequests {
  merge(call: ForgeCall, request: MergeRequest) {
    let hasConflict: boolean | undefined;
    let checkedAt = performance.now();
    return until(async () => {
      const answer = await super.merge(call, request);
      const isChecking = /being checked/.test(JSON.stringify(answer));
      if (isChecking) {
        hasConflict ??= await repository.conflictsWithMain('change/one');
        time += hasConflict ? 2_000 : 0;
        if (!hasConflict && performance.now() - checkedAt > 15_000) {
          await repository.repeatConflictCheck(request.number);
          checkedAt = performance.now();
        }
      }
      return !isChecking && answer;
    });
  }
}

const branches = { sourceBranch: 'change/one', targetBranch: 'main' };
let count = 0;
let gitea: TestGitea;
let token: string;
let options: ConstructorParameters<typeof GiteaPullRequests>[0];
let provider: GiteaPullRequests;
let call: ForgeCall;

/** A call to the real Gitea, with the faults that a test injects. */
function callWith(password: string, username = 'any'): ForgeCall {
  const { outbound, signal } = grantedCall(repository.url, null);
  return {
    signal,
    repository: { url: repository.url, credentials: { username, password } },
    outbound: {
      async fetch(url, request) {
        const line = `${request.method} ${new URL(url).pathname}`;
        const fault = repository.intercept('before', line);
        if (typeof fault === 'object') {
          return { headers: {}, ...fault, body: JSON.stringify(fault.body) };
        }
        const response = await outbound.fetch(url, request);
        if (repository.intercept('after', line) === 'cut') {
          throw new Error('Connection closed by the server.');
        }
        return response;
      },
    },
  };
}

const open = () => provider.open(call, { ...branches, title: 'Two', body: '' });
const head = async () => (await provider.get(call, 1)).head;
const merge = async (change: Partial<MergeRequest> = {}, as = call) =>
  provider.merge(as, {
    number: 1,
    method: 'merge',
    head: await head(),
    ...change,
  });
const readPull = (number: number) =>
  repository.api<{
    labels: Array<{ name: string }>;
    requested_reviewers: Array<{ login: string }>;
  }>(`GET /pulls/${number}`);
const message = (text: string) => ({ message: expect.stringContaining(text) });

beforeAll(async () => {
  // With small pages, every list spans several.
  gitea = await TestGitea.start({ api: { MAX_RESPONSE_ITEMS: 2 } });
  await gitea.addTeam('release', ['bot', 'ada']);
  token = await gitea.tokenOf('bot');
  const integration = { host: new URL(gitea.url).host, baseUrl: gitea.url };
  options = {
    integrations: ScmIntegrations.fromConfig(
      new ConfigReader({ integrations: { gitea: [integration] } }),
    ),
    now: () => new Date(time),
  };
  provider = new PatientProvider(options);
}, 120_000);

afterAll(() => gitea?.stop());

beforeEach(async () => {
  repository = await TestRepository.create(gitea, `deploy-${++count}`, {
    main: { 'a.txt': 'a: 1\n' },
    'change/one': { 'a.txt': 'a: 2\n' },
    'release/1': {},
  });
  call = callWith(token);
});

pullRequestContract(() => ({
  forge: repository,
  provider,
  call,
  commentsOf: async number =>
    (
      await repository.api<Array<{ body: string }>>(
        `GET /issues/${number}/comments`,
      )
    ).map(({ body }) => body),
}));

branchRulesContract(() => ({
  forge: {
    async commit(files) {
      const commit = await repository.commit(files);
      await repository.waitUntilBehind(1);
      return commit;
    },
    head: branch => repository.head(branch),
    file: path => repository.file(path),
  },
  provider,
  call,
  requireUpToDate: () =>
    repository.protect({ enable_push: true, block_on_outdated_branch: true }),
  labelsOf: async number =>
    (await readPull(number)).labels.map(({ name }) => name),
  reviewersOf: async number =>
    (await readPull(number)).requested_reviewers.map(({ login }) => login),
}));

describe('a pull request on Gitea', () => {
  it('keeps its head and branch name after the branch is reused or deleted', async () => {
    const into = { ...branches, targetBranch: 'release/1' };
    const opened = await provider.open(call, { ...into, title: 'A', body: '' });
    await repository.close(1);
    await repository.commit({ 'a.txt': 'a: 3\n' }, 'change/one');
    const closed = { ...opened, state: 'closed' };
    expect(await provider.get(call, 1)).toEqual(closed);
    await repository.api('DELETE /branches/change/one');
    // A user's password works as well as a token.
    expect(await provider.find(callWith(PASSWORD, 'bot'), into)).toEqual([
      closed,
    ]);
  });

  it('takes labels and reviewers, and keeps an approval', async () => {
    await open();
    await repository.api('POST /labels', { name: 'old', color: '#000000' });
    const triage = async () => {
      await provider.addLabels(call, { number: 1, labels: ['old', 'new'] });
      const reviewers = ['Ada', 'acme/release'];
      await provider.requestReviews(call, { number: 1, reviewers });
    };
    await triage();
    expect(await repository.api('GET /pulls/1')).toMatchObject({
      labels: [{ name: 'new' }, { name: 'old' }],
      requested_reviewers: [{ login: 'ada' }],
      requested_reviewers_teams: [{ name: 'release' }],
    });
    await repository.protect({ required_approvals: 1 });
    await repository.api('POST /pulls/1/reviews', { event: 'APPROVED' }, 'ada');
    await triage();
    expect(await repository.api('GET /labels')).toHaveLength(2);
    expect(await merge()).toMatchObject({ state: 'merged' });
    for (const name of ['nobody', 'other/team']) {
      await expect(
        provider.requestReviews(call, { number: 1, reviewers: [name] }),
      ).rejects.toMatchObject({ name: 'TerminalError', ...message(name) });
    }
  });
});

describe('merging under the rules of Gitea', () => {
  const mergeWhenCurrent = (method: MergeRequest['method']) =>
    until(async () => {
      const answer = await merge({ method });
      return answer.state !== 'waiting' && answer;
    });

  const allowOnly = (setting: string) =>
    repository.api('PATCH', {
      has_pull_requests: true,
      allow_merge_commits: false,
      allow_squash_merge: false,
      allow_rebase: false,
      allow_rebase_explicit: false,
      allow_fast_forward_only_merge: false,
      [setting]: true,
    });

  beforeEach(open);

  it('waits for checks, and gives up only if a required one fails', async () => {
    const commit = await head();
    await repository.protect({
      enable_status_check: true,
      status_check_contexts: ['ci / * (push)'],
    });
    await repository.report(commit, 'lint', 'failure');
    expect(await merge()).toMatchObject({
      unattended: true,
      ...message('waiting for the required checks'),
    });
    for (const [state, expected] of [
      ['pending', message('is waiting for ci / test (push).')],
      ['failure', { state: 'impossible', ...message('test (push) failed') }],
      ['success', { state: 'merged' }],
    ] as const) {
      await repository.report(commit, 'ci / test (push)', state);
      expect(await merge()).toMatchObject(expected);
    }
  });

  it.each(['an approval', 'a bypass'])(
    'waits for a reviewer who requested changes, until %s',
    async end => {
      const review = (event: string) =>
        repository.api('POST /pulls/1/reviews', { event, body: 'Why' }, 'ada');
      await review('REQUEST_CHANGES');
      await review('COMMENT');
      expect(await merge()).toMatchObject({
        state: 'waiting',
        ...message('is waiting for ada, who requested changes.'),
      });
      const bypass = end === 'a bypass';
      if (!bypass) {
        await review('APPROVED');
      }
      expect(await merge({ bypass })).toMatchObject({ state: 'merged' });
    },
  );

  it('bypasses reviews only on request, and never checks or an outdated branch', async () => {
    const admin = callWith(gitea.token);
    const bypass = { bypass: true };
    await repository.commit({ 'b.txt': 'b\n' });
    await repository.protect({
      required_approvals: 1,
      block_on_outdated_branch: true,
      enable_status_check: true,
      status_check_contexts: ['test'],
    });
    expect(await merge(bypass, admin)).toMatchObject(message('checks'));
    await repository.report(await head(), 'test', 'success');
    expect(await merge(bypass, admin)).toMatchObject({ behind: true });
    await repository.api('PATCH /branch_protections/main', {
      block_on_outdated_branch: false,
    });
    const unapproved = message('is waiting for approval');
    expect(await merge({}, admin)).toMatchObject(unapproved);
    expect(await merge(bypass)).toMatchObject(unapproved);
    expect(await merge(bypass, admin)).toMatchObject({ state: 'merged' });
  });

  it('never tests for a conflict with an update that is not allowed', async () => {
    await repository.commit({ 'a.txt': 'a: 3\n' });
    const intercept = jest.spyOn(repository, 'intercept');
    expect(await merge({ updateBranch: false })).toMatchObject({
      state: 'waiting',
      ...message('may conflict with branch "main"'),
    });
    expect(intercept.mock.calls.join()).not.toContain('/update');
  });

  it('makes the waiting steps report a conflict that persists', async () => {
    const providerModule = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'gitea',
      register: reg =>
        reg.registerInit({
          deps: { pulls: pullRequestsExtensionPoint },
          init: async ({ pulls }) => pulls.addProvider(provider),
        }),
    });
    const { steps } = await registerModules([gitModule, providerModule], {});
    const run = (uses: string, parts = {}, settings = {}) =>
      steps.get(uses)!.run(
        createMockStepContext<unknown>({
          config: { repository: repository.url, number: 1, ...settings },
          outbound: {
            ...call.outbound,
            repository: async () => call.repository,
          },
          now: () => new Date(time),
          ...parts,
        }),
      );
    const conflict = {
      message: expect.stringContaining(
        'appears to conflict with branch "main"',
      ),
      waitingFor: undefined,
      conditions: [{ reason: 'Conflict' }],
    };
    await repository.commit({ 'a.txt': 'a: 3\n' });
    await until(async () => (await provider.get(call, 1)).conflict);
    const first = await run('git-wait-for-pr', {}, { interval: 3_600_000 });
    expect(first).toMatchObject({ waitingFor: 'person', retryAfterMs: 30_000 });
    time += 30_000;
    const lastOutput = first.output;
    expect(await run('git-wait-for-pr', { lastOutput })).toMatchObject(
      conflict,
    );
    const merging = await run('git-merge-pr', {}, { updateBranch: false });
    expect(merging).toMatchObject(conflict);
  });

  it('squashes if the repository allows nothing else', async () => {
    await allowOnly('allow_squash_merge');
    expect(await provider.mergeMethods(call)).toEqual(['squash']);
    expect(await merge()).toMatchObject({ methodRefused: true });
    const readTrailers = async () => 'Promotion: p1';
    expect(await merge({ method: 'squash', readTrailers })).toMatchObject({
      state: 'merged',
    });
    expect(await repository.api('GET /branches/main')).toMatchObject({
      commit: {
        message: expect.stringMatching(/^Two \(#1\)\n\nPromotion: p1\n/),
      },
    });
  });

  it('rebases before a fast-forward', async () => {
    await allowOnly('allow_fast_forward_only_merge');
    await repository.commit({ 'b.txt': 'b\n' });
    expect(await provider.mergeMethods(call)).toEqual(['rebase']);
    const request = {
      number: 1,
      method: 'rebase',
      head: await head(),
    } as const;
    expect(await merge(request)).toMatchObject({ behind: true });
    await provider.updateBranch(call, request);
    expect(await mergeWhenCurrent('rebase')).toEqual({
      state: 'merged',
      mergeCommit: await head(),
    });
    expect(await repository.file('a.txt')).toBe('a: 2');
    expect(await repository.git('rev-list', '--merges', 'main')).toBe('');
  });

  it('waits while it is a draft, or Gitea cannot sign the merge', async () => {
    await repository.protect({ require_signed_commits: true });
    expect(await merge()).toMatchObject({
      state: 'waiting',
      ...message('requires signed commits'),
    });
    await provider.edit(call, { number: 1, title: 'WIP: Two', body: '' });
    expect(await merge()).toMatchObject(message('is a draft'));
  });
});

describe('commit statuses on Gitea', () => {
  const apiFor = (of: ForgeCall) => GiteaApi.of(of, options);

  it('count with their latest result, except those that report promotions', async () => {
    const commit = (await repository.head('change/one'))!;
    expect(await readStatuses(apiFor(call), commit)).toEqual({ statuses: [] });
    await repository.report(commit, 'a', 'failure');
    await repository.report(commit, 'a', 'success', '/acme/runs/1');
    await repository.report(commit, 'b', 'error');
    await repository.report(commit, 'c', 'pending');
    await repository.report(commit, 'd', 'warning');
    await repository.report(commit, 'promotions/prod', 'failure');
    const { statuses } = await readStatuses(apiFor(call), 'change/one');
    expect(statuses.sort((a, b) => a.name.localeCompare(b.name))).toEqual([
      { name: 'a', state: 'passed', url: `${gitea.url}/acme/runs/1` },
      { name: 'b', state: 'failed' },
      { name: 'c', state: 'pending' },
      { name: 'd', state: 'skipped' },
    ]);
  });

  it('report each state of a promotion once', async () => {
    const reports = statusReports(apiFor);
    const deployment: Omit<ForgeDeployment, 'state'> = {
      key: 'key',
      environment: 'prod',
      production: true,
      commit: (await repository.head('main'))!,
      description: 'Promotion to prod',
      url: 'https://backstage.example/promotions/1',
      startedAt: new Date().toISOString(),
    };
    for (const state of [
      'running',
      'running',
      'success',
      'inactive',
    ] as const) {
      await reports.update(call, 'key', { ...deployment, state });
    }
    const status = { context: 'promotions/prod', target_url: deployment.url };
    expect(
      await repository.api(
        `GET /statuses/${deployment.commit}?sort=highestindex`,
      ),
    ).toMatchObject([
      { ...status, status: 'pending' },
      { ...status, status: 'success' },
    ]);
  });
});

import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import gitlabModule from '@promotions/backstage-plugin-promotions-backend-module-gitlab';
import { SimulatedForge } from '@promotions/testkit/forges';
import { invalidField, refuse, TestGithub } from '@promotions/testkit/github';
import {
  FakeGitlab,
  TOKEN,
} from '../../../plugins/promotions-backend-module-gitlab/src/__testUtils__/FakeGitlab';

/** Returns whether a fact is still invisible in this response. */
type IsLate = (fact: string) => boolean;

export type TestForge = Awaited<
  ReturnType<(typeof FORGES)[keyof typeof FORGES]>
>;

/** The simulated forges, each with a branch `main` that requires a check. */
export const FORGES = { GitHub: startGithub, GitLab: startGitlab };

async function startGithub() {
  const github = await TestGithub.start();
  const { repo } = github;
  repo.requiredChecks.protection = ['ci'];
  repo.requiresReview = false;

  function delay(isLate: IsLate, request: string) {
    const isOpening = /^POST .*\/pulls$/.test(request);
    const number = Number(/\/pulls\/(\d+)/.exec(request)?.[1] ?? 0);
    const lags = (fact: string) => isLate(`${fact} of #${number}`);
    if (isOpening && lags('branch')) {
      return invalidField('PullRequest', 'head');
    }
    if (/^PUT .*\/merge$/.test(request) && lags('merge permission')) {
      return refuse(405, 'Required status check "ci" is expected.');
    }
    if (!request.endsWith(`/pulls/${number}`)) {
      return undefined;
    }
    if (repo.pulls[number - 1].merged) {
      repo.unreportedMerge = Number(lags('merge'));
      return undefined;
    }
    const pending = ['mergeability', 'check', 'result', 'unblocking'].find(
      lags,
    );
    repo.unknownMergeability = Number(pending === 'mergeability');
    repo.mergeableState = pending ? 'blocked' : 'clean';
    const run =
      pending === 'result'
        ? ({ status: 'in_progress', conclusion: null } as const)
        : ({ status: 'completed', conclusion: 'success' } as const);
    repo.checkRuns = pending === 'check' ? [] : [{ name: 'ci', ...run }];
    return undefined;
  }

  return {
    module: githubModule,
    repo,
    api: github as Pick<SimulatedForge, 'intercept'>,
    git: github.server,
    url: github.cloneUrl,
    documentUrl: github.rawUrl('promotions.yaml'),
    integrations: { github: [github.integration] },
    grant: github.grant,
    commit: (files: Record<string, string>) => repo.commit(files),
    countPullRequests: () => repo.pulls.length,
    listStates: () => repo.pulls.map(({ state }) => state),
    delay,
    stop: () => github.stop(),
  };
}

async function startGitlab() {
  const gitlab = await FakeGitlab.start();
  const { requests, ci } = gitlab;
  requests.project.only_allow_merge_if_pipeline_succeeds = true;

  function delay(isLate: IsLate, request: string) {
    const isOpening = /^POST .*\/merge_requests$/.test(request);
    const number = Number(/\/merge_requests\/(\d+)/.exec(request)?.[1] ?? 0);
    const lags = (fact: string) => isLate(`${fact} of !${number}`);
    const branch = /\/repository\/commits\/(.*%2F.*)/.exec(request)?.[1];
    if (branch && lags('commit')) {
      return { status: 404, body: { message: '404 Commit Not Found' } };
    }
    if (isOpening && lags('branch')) {
      const message = { source_branch: ['does not exist'] };
      return { status: 400, body: { message } };
    }
    if (/^PUT .*\/merge$/.test(request) && lags('merge permission')) {
      return { status: 405, body: { message: '405 Method Not Allowed' } };
    }
    if (!request.endsWith(`/merge_requests/${number}`)) {
      return undefined;
    }
    const { state, sha } = requests.all[number - 1];
    if (state === 'merged') {
      requests.overrides = lags('merge') ? { state: 'locked' } : {};
      return undefined;
    }
    const pending = ['mergeability', 'check', 'result', 'unblocking'].find(
      lags,
    );
    const status = { mergeability: 'checking', unblocking: 'ci_must_pass' }[
      pending as string
    ];
    requests.overrides = status ? { detailed_merge_status: status } : {};
    if (pending !== 'mergeability' && pending !== 'check') {
      const pipeline = ci.pipelineOf(sha) ?? ci.run(sha, 'running');
      pipeline.status = pending === 'result' ? 'running' : 'success';
    }
    return undefined;
  }

  const credentials = { username: 'oauth2', password: TOKEN };
  return {
    module: gitlabModule,
    api: gitlab as Pick<SimulatedForge, 'intercept'>,
    git: gitlab.server,
    url: `${gitlab.url}.git`,
    documentUrl: gitlab.rawUrl('promotions.yaml'),
    integrations: { gitlab: [gitlab.integration] },
    grant: { url: gitlab.url, paths: ['**'], allowLoopback: true, credentials },
    commit: (files: Record<string, string>) => gitlab.commit(files),
    countPullRequests: () => requests.all.length,
    listStates: () => requests.all.map(({ state }) => state),
    delay,
    stop: () => gitlab.stop(),
  };
}

import {
  createBackendModule,
  resolvePackagePath,
} from '@backstage/backend-plugin-api';
import { EventsService, eventsServiceRef } from '@backstage/plugin-events-node';
import {
  refuse,
  SimulatedRepository,
  TestGithub,
  TOKEN,
} from '@promotions/testkit/github';
import { readFile } from 'node:fs/promises';
import { until } from '@promotions/testkit/engine';
import { GithubBackend, startGithubBackend } from './__testUtils__/Backend';

jest.setTimeout(120_000);

let github: TestGithub;
let repo: SimulatedRepository;
let backend: GithubBackend;
let events: EventsService;

beforeEach(async () => {
  github = await TestGithub.start();
  repo = github.repo;
});
afterEach(async () => {
  await backend?.stop();
  await github.stop();
});

/** Publishes as Backstage's events module for GitHub does. */
const webhook = (event: string, body: object = {}) =>
  events.publish({
    topic: `github.${event}`,
    eventPayload: {
      ...body,
      repository: { html_url: `${github.server.baseUrl}/Git/Deploy` },
    },
  });

/** Starts the manual's example, with polling effectively disabled. */
async function open(change = (text: string) => text) {
  const manual = await readFile(
    resolvePackagePath(
      '@promotions/backstage-plugin-promotions-backend-module-github',
      '../../docs/integrations/github-and-gitlab.md',
    ),
    'utf8',
  );
  const example = /```yaml\n(apiVersion.*?)```/s
    .exec(manual)![1]
    .replace(/https:\/\/github.com\/acme\/orders.git/g, github.cloneUrl)
    .replace(/: 1m$/gm, ': 1h');
  await repo.commit({
    'promotions.yaml': change(example),
    'values.yaml': 'commit: none\n',
  });
  await repo.commit({}, { branch: 'prod', from: 'main' });
  const publisher = createBackendModule({
    pluginId: 'promotions',
    moduleId: 'publisher',
    register: reg =>
      reg.registerInit({
        deps: { service: eventsServiceRef },
        init: async ({ service }) => {
          events = service;
        },
      }),
  });
  backend = await startGithubBackend(github, {
    deployments: '{entity}/{stage}',
    features: [publisher],
    promotions: {
      discovery: { interval: '1h' },
      git: { pullRequests: { interval: '1h' } },
    },
  });
  const id = (await backend.pipeline()).id;
  const { client } = backend;
  const freightOf = (commit?: string) =>
    until(async () =>
      (await client.getBoard(id)).freight.find(
        ({ artifacts: [item] }) =>
          item.kind === 'commit' && item.commit === commit,
      ),
    );
  const first = await freightOf(await repo.head('main'));
  return {
    id,
    first,
    freightOf,
    request: async (freight: string) =>
      (
        await client.createPromotion(id, {
          stage: 'prod',
          freight,
          request: true,
        })
      ).promotion!.id,
    condition: (type: string, message: string) =>
      until(async () =>
        (await client.getBoard(id)).stages[0].conditions.find(
          item => item.type === type && item.message?.includes(message),
        ),
      ),
  };
}

const succeeded = (promotion: string) =>
  until(
    async () =>
      (await backend.client.getPromotion(promotion)).phase === 'Succeeded',
  );

const reported = (state: string) =>
  until(async () => repo.deployments[0]?.statuses.at(-1)?.state === state);

it('drives a push through checks and a pull request with webhooks only, and reports the deployment', async () => {
  repo.checkRuns = [{ name: 'build', status: 'in_progress', conclusion: null }];
  const { id, freightOf, request, condition } = await open();
  const commit = await repo.commit({ 'app.js': '2' });
  await webhook('push');
  const { id: freight } = await freightOf(commit);
  const promotion = await request(freight);
  const gate = await until(async () => {
    const { items } = await backend.client.getDecisions(id, {
      stage: 'prod',
      freight,
    });
    return items[0].requirements.find(item =>
      item.message.includes('build did not finish'),
    );
  });
  expect(gate.status).toBe('Waiting');
  expect(github.requests).toContain(
    `GET /repos/git/deploy/commits/${commit}/check-runs`,
  );
  expect(repo.deployments).toEqual([]);
  await condition('MainIsGreen', 'build did not finish');

  repo.checkRuns = [
    { name: 'build', status: 'completed', conclusion: 'success' },
  ];
  await webhook('check_run', { check_run: { head_sha: commit } });
  await condition('MainIsGreen', 'build passed');
  await reported('in_progress');
  await until(async () =>
    (await backend.client.getPromotion(promotion)).steps.some(step =>
      step.message?.includes('Waiting for pull request'),
    ),
  );

  await repo.merge(1);
  await webhook('pull_request', { pull_request: { number: 1 } });
  await reported('success');
  expect(repo.deployments).toMatchObject([
    {
      ref: commit,
      environment: 'podinfo/prod',
      production_environment: true,
      statuses: [
        {},
        { log_url: `http://localhost:3000/promotions/runs/${promotion}` },
      ],
    },
  ]);
});

it('polls again if a check finishes during the first request', async () => {
  github.delay = async route => {
    const sha = /commits\/(\w{40})\/status$/.exec(route)?.[1];
    if (sha) {
      github.delay = undefined;
      repo.statuses = [{ context: 'build', state: 'success' }];
      await webhook('status', { sha });
    }
  };
  const { first, request } = await open();
  await request(first.id);
  await until(async () => repo.pulls[0]);
  expect(github.delay).toBeUndefined();
});

it('merges on a status event while deployments are rate limited, and reports the deployment later', async () => {
  repo.statuses = [
    { context: 'build', state: 'success' },
    { context: 'lint', state: 'pending' },
  ];
  repo.mergeableState = 'unstable';
  github.intercept = (moment, route) =>
    moment === 'after' && route.includes('/deployments')
      ? { ...refuse(429, TOKEN), headers: { 'retry-after': '1' } }
      : undefined;
  const { id, first, request, condition } = await open(text =>
    text.replace(/^( +)strategy: .*/m, '$&\n$1merge: true'),
  );
  const promotion = await request(first.id);
  await condition('PullRequestOpen', 'is waiting for lint');
  repo.mergeableState = 'clean';
  await webhook('status', { sha: repo.pulls[0].sha });
  await succeeded(promotion);
  const note = await until(async () =>
    (await backend.client.listTimeline(id, {})).items.find(
      ({ kind }) => kind === 'forge.unreported',
    ),
  );
  expect(note.message).toContain(
    'in the repository git/deploy could not be reported',
  );
  expect(note.message).not.toContain(TOKEN);

  github.intercept = () => undefined;
  await reported('success');
  expect(repo.deployments).toHaveLength(1);
});

import { mockServices } from '@backstage/backend-test-utils';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { git } from '@promotions/testkit/forges';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import gitlabModule from '.';
import { FakeGitlab, TOKEN } from './__testUtils__/FakeGitlab';

jest.setTimeout(180_000);

let gitlab: FakeGitlab;
let backend: RunningBackend;
let pipelineId: string;

beforeEach(async () => {
  gitlab = await FakeGitlab.start();
});
afterEach(async () => {
  await backend?.stop();
  await gitlab.stop();
});

/** Starts a backend with the first pipeline document on a manual page. */
async function start(
  page: string,
  { interval, grant }: { interval: string; grant?: object },
) {
  const text = await readFile(resolve(__dirname, '..', page), 'utf8');
  const [document] = /^apiVersion: promotions[^`]+/m.exec(text)!;
  await gitlab.commit({
    'promotions.yaml': document.replace(/https:\S+\.git/g, `${gitlab.url}.git`),
    'prod/values.yaml': 'image:\n  tag: 1.0.0\n',
  });
  const events = mockServices.events();
  const credentials = { username: 'oauth2', password: TOKEN };
  const repositories = [
    {
      url: gitlab.url,
      paths: ['**'],
      allowLoopback: true,
      credentials,
      ...grant,
    },
  ];
  backend = await startBackend({
    features: [
      gitModule,
      gitlabModule,
      provideService(eventsServiceRef, events),
    ],
    entities: [pipelineComponent('orders', gitlab.rawUrl('promotions.yaml'))],
    config: {
      integrations: { gitlab: [gitlab.integration] },
      promotions: {
        grants: [{ name: 'deployments', repositories }],
        git: { pullRequests: { interval } },
        limits: { drain: '1s' },
      },
    },
  });
  pipelineId = (await backend.pipeline()).id;
  return { events };
}

/** Polls until the serialized result contains the text. */
async function until(read: () => unknown, text: string): Promise<void> {
  const end = Date.now() + 60_000;
  let seen = '';
  while (!seen.includes(text) && Date.now() < end) {
    await sleep(100);
    seen = JSON.stringify(await read()) ?? '';
  }
  expect(seen).toContain(text);
  expect(seen).not.toContain(TOKEN);
}

async function release(version: string) {
  const { client } = backend;
  const commit = (await gitlab.head('change/one'))!;
  const { alias } = await client.createFreight(pipelineId, {
    artifacts: [
      { kind: 'image', name: 'app', repository: 'acme/orders', tag: version },
      { kind: 'commit', name: 'source', repository: gitlab.url, commit },
    ],
  });
  return { alias };
}

/** Returns a function that reads the promotion. */
async function promote({ alias }: { alias: string }) {
  const { client } = backend;
  const { promotion } = await client.createPromotion(pipelineId, {
    stage: 'prod',
    freight: alias,
  });
  return () => client.getPromotion(promotion!.id);
}

describe('a backend with GitLab', () => {
  it('supersedes a merge request, and merges the next after approval, a rate limit, its pipeline and a rebase', async () => {
    const { requests, ci } = gitlab;
    requests.approvalsLeft = 1;
    Object.assign(requests.project, {
      merge_method: 'ff',
      squash_option: 'always',
    });
    await start('../../docs/integrations/pull-requests.md', { interval: '1s' });
    const first = await promote(await release('2.0.0'));
    await until(first, '!1 is waiting for 1 more approval.');

    const second = await promote(await release('3.0.0'));
    await until(second, '!2 is waiting for 1 more approval.');
    expect(await first()).toMatchObject({ phase: 'Aborted' });
    expect(requests.all[0].state).toBe('closed');
    expect(requests.notes[0].body).toContain('Superseded by');

    gitlab.intercept = () => ({ status: 429, headers: { 'retry-after': '1' } });
    await until(second, 'GitLab rate limit exceeded');
    const pipeline = ci.run(requests.all[1].sha, 'running');
    requests.approvalsLeft = 0;
    gitlab.intercept = () => undefined;
    await until(second, '!2 is waiting for its pipeline.');

    await gitlab.commit({ 'other.txt': 'other\n' });
    pipeline.status = 'success';
    await until(async () => (await second()).phase, 'Succeeded');
    expect(await gitlab.file('prod/values.yaml')).toContain('tag: 3.0.0');
    const { id } = await second();
    expect(
      await git(gitlab.bare, 'log', '-1', '--format=%(trailers)', 'main'),
    ).toMatch(
      new RegExp(
        `^Promotion: ${id}\nPromotion-Step: ${id}/.+\nPromotion-Freight: .+\nPromotion-Written-By: .+\\s*$`,
      ),
    );
    for (const { source_branch: branch } of requests.all) {
      expect(await gitlab.head(branch)).toBeUndefined();
    }
    expect((await second()).steps.at(-1)?.output).toMatchObject({
      url: `${gitlab.url}/-/merge_requests/2`,
      commit: await gitlab.head('main'),
    });
  });

  it('gates on a pipeline, handles webhooks, and reports one deployment despite a lost response', async () => {
    const { ci } = gitlab;
    const { events } = await start('README.md', {
      interval: '1h',
      grant: { deployments: true },
    });
    const { client } = backend;
    const sendWebhook = (kind: string, attributes: object) =>
      events.publish({
        topic: 'gitlab',
        eventPayload: {
          object_kind: kind,
          project: { web_url: gitlab.url },
          object_attributes: attributes,
        },
      });
    gitlab.intercept = (moment, route) =>
      moment === 'after' && /^POST .*deployments/.test(route)
        ? 'cut'
        : undefined;
    const sha = (await gitlab.head('change/one'))!;
    ci.run(sha, 'failed');
    ci.run(sha, 'success', [{ name: 'scan', status: 'success' }], 'schedule');
    const version = await release('2.0.0');
    const decision = () =>
      client.getDecisions(pipelineId, {
        stage: 'prod',
        freight: version.alias,
      });
    await until(decision, 'pipeline failed');

    ci.run(sha, 'success');
    await until(
      () => sendWebhook('pipeline', { sha }).then(decision),
      'pipeline passed',
    );
    const promotion = await promote(version);
    await until(promotion, 'Waiting for pull request');
    await until(() => ci.deployments, 'running');

    await gitlab.merge(1);
    await until(async () => {
      await sendWebhook('merge_request', { iid: 1 });
      return ci.deployments;
    }, 'success');
    expect(ci.deployments).toMatchObject([{ environment: 'prod', sha }]);
    expect(ci.environments).toEqual([{ name: 'prod', tier: 'production' }]);
  });
});

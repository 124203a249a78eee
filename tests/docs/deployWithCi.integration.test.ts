import {
  builtInSteps,
  Registry,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  Gate,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  approvalGate,
  createTestEngine,
  outboundTo,
  singleStagePipeline,
  until,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  RecordedRequest,
  TestResponse,
  TestServer,
} from '@promotions/testkit/net';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { CI_SERVICES, Jobs } from './lib/ciServices';
import { readPage } from './lib/pages';
import { documentedRegistry } from './lib/registry';
import { pipelineOf } from './lib/yaml';

/* Runs the documents of the recipe on the real engine, worker and `http` step. */

type Name = keyof typeof CI_SERVICES;

const TOKEN = 'very-secret-value';
const MAX_SKIPPED_WAIT_MS = 30_000;
const { blocks } = readPage('docs/guides/deploy-with-ci.md');

let registry: Registry;
beforeAll(async () => {
  registry = await documentedRegistry();
});

let stop = async () => {};
afterEach(() => stop());

async function start(
  databases: TestDatabases,
  name: Name,
  edit = (text: string) => text,
) {
  const service = CI_SERVICES[name];
  const jobs = new Jobs();
  const faults: {
    respond?(
      request: RecordedRequest,
    ): Promise<TestResponse | undefined> | TestResponse | undefined;
  } = {};
  const server = await TestServer.start(async request =>
    service.isAuthorized(request, TOKEN)
      ? ((await faults.respond?.(request)) ??
        service.respond(request, jobs) ?? { status: 404 })
      : { status: 401 },
  );
  jobs.url = server.url;
  const { text } = blocks.find(it => it.text.includes(`task:${name}`))!;
  const pipelineWith = (
    change: (text: string) => string,
    gates: Gate[] = [],
  ) => {
    const { stages } = pipelineOf(
      change(text).replace(service.origin, server.url),
      registry,
    );
    const base = singleStagePipeline({ stage: {} });
    return {
      ...base,
      stages: [{ ...base.stages[0], promotion: stages[0].promotion, gates }],
    };
  };

  // The clock skips waits only while a test waits for a result.
  const clock = { skippedMs: 0, isSkipping: false };
  const now = () => new Date(Date.now() + clock.skippedMs);
  const worker: NonNullable<Parameters<typeof createTestEngine>[1]>['worker'] =
    {
      scanIntervalMs: 10,
      graceMs: 5_000,
      outboundFor: () => outboundTo(server.host),
      secretsFor: async () => ({
        values: new Map([['ci_token', TOKEN]]),
        refusal: () => undefined,
      }),
      onNextDue: at => {
        const waitMs = at.getTime() - now().getTime();
        if (clock.isSkipping && waitMs > 0 && waitMs <= MAX_SKIPPED_WAIT_MS) {
          clock.skippedMs += waitMs;
        }
      },
    };
  const test = await createTestEngine(databases, {
    pipeline: pipelineWith(edit),
    now,
    worker,
  });
  test.registry.addStepRunner(...builtInSteps);
  stop = async () => {
    await test.stop();
    await server.stop();
  };
  const skipping = <T>(result: Promise<T>) => {
    clock.isSkipping = true;
    return result.finally(() => {
      clock.isSkipping = false;
    });
  };
  return {
    ...test,
    jobs,
    faults,
    server,
    skipping,
    clock,
    ended: (promotion: Promotion) => skipping(test.waitForEnd(promotion)),
    /** Promotes a version, and waits until its job is polled. */
    async deploy() {
      const promotion = await test.promote('1.4.2');
      await test.waitForMessage(promotion, /Waiting/);
      return promotion;
    },
    retry: async ({ id }: Promotion) =>
      (await test.engine.retryPromotion(id, {}, ADA)).promotion!,
    async restart() {
      await test.stop();
      test.startWorker(worker);
    },
    edit: (change: (text: string) => string, gates?: Gate[]) =>
      test.store.savePipelineDocument(
        goodDocument({ pipeline: pipelineWith(change, gates) }),
        now(),
      ),
  };
}

describeAnyDatabase('deploying through a CI job', databases => {
  describe.each(Object.keys(CI_SERVICES) as Name[])('%s', name => {
    it('starts the job, links to it, and polls through an outage', async () => {
      const ci = await start(databases, name);
      const promotion = await ci.deploy();
      expect(ci.jobs.all).toEqual([
        { state: 'running', inputs: { version: '1.4.2' } },
      ]);
      const { steps } = await ci.details(promotion);
      expect(steps.flatMap(step => step.output?.jobUrl ?? [])).toEqual([
        `${ci.server.url}/page/1`,
      ]);

      ci.faults.respond = () => ({ status: 502, body: '<html>Bad Gateway' });
      await ci.skipping(ci.waitForMessage(promotion, /502 \(Bad Gateway\)/));
      ci.faults.respond = undefined;
      ci.jobs.all[0].state = 'succeeded';
      expect(await ci.ended(promotion)).toMatchObject({ phase: 'Succeeded' });
      expect(ci.jobs.all).toMatchObject([{ state: 'succeeded' }]);
    });

    it.each(['failed', 'canceled'] as const)(
      'retries a %s job with a new one',
      async state => {
        const ci = await start(databases, name);
        const promotion = await ci.deploy();
        ci.jobs.all[0].state = state;
        expect(await ci.ended(promotion)).toMatchObject({ phase: 'Failed' });

        ci.jobs.startsAs = 'succeeded';
        expect(await ci.ended(await ci.retry(promotion))).toMatchObject({
          phase: 'Succeeded',
          retryStart: { restartReason: 'DeploymentFailed' },
        });
        expect(ci.jobs.all).toHaveLength(2);
      },
    );

    it('retries a failed poll without a second job', async () => {
      const ci = await start(databases, name);
      const promotion = await ci.deploy();
      ci.faults.respond = () => ({ status: 401 });
      expect(await ci.ended(promotion)).toMatchObject({
        phase: 'Errored',
        message: expect.stringContaining('401'),
      });

      ci.faults.respond = undefined;
      ci.jobs.all[0].state = 'succeeded';
      expect(await ci.ended(await ci.retry(promotion))).toMatchObject({
        phase: 'Succeeded',
      });
      expect(ci.jobs.all).toHaveLength(1);
    });

    it('cancels the job on an abort, and retries with a new one', async () => {
      const ci = await start(databases, name);
      const promotion = await ci.deploy();
      await ci.engine.abortPromotion(promotion.id, ADA);
      await until(() => ci.jobs.all[0].state === 'stopping');
      ci.jobs.all[0].state = 'canceled';
      expect(await ci.ended(promotion)).toMatchObject({
        phase: 'Aborted',
        message: 'Aborted by ada.',
      });

      ci.jobs.startsAs = 'succeeded';
      expect(await ci.ended(await ci.retry(promotion))).toMatchObject({
        phase: 'Succeeded',
      });
      expect(ci.jobs.all).toHaveLength(2);
    });
  });

  it.each([
    ['gitlab-ci', { isManual: true }, 'The job "deploy" did not run'],
    [
      'jenkins',
      { parameters: { VERSION: 'latest' } },
      'Jenkins ignored the input "version"',
    ],
  ] as const)(
    'fails if %s succeeds without deploying, and retries with a new job',
    async (name, setup, message) => {
      const ci = await start(databases, name);
      Object.assign(ci.jobs, setup, { startsAs: 'succeeded' });
      const promotion = await ci.promote('1.4.2');
      expect(await ci.ended(promotion)).toMatchObject({
        phase: 'Failed',
        message: expect.stringContaining(message),
      });

      Object.assign(ci.jobs, { isManual: false, parameters: { version: '' } });
      expect(await ci.ended(await ci.retry(promotion))).toMatchObject({
        phase: 'Succeeded',
      });
      expect(ci.jobs.all).toHaveLength(2);
    },
  );

  it('compares Jenkins parameters as text', async () => {
    const ci = await start(databases, 'jenkins', text =>
      text.replace(
        'inputs: { version',
        'inputs: { force: true, replicas: 3, version',
      ),
    );
    ci.jobs.startsAs = 'succeeded';
    ci.jobs.parameters = {
      version: '',
      force: false,
      replicas: '1',
      other: '',
    };
    expect(await ci.ended(await ci.promote('1.4.2'))).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it.each([
    ['queued', 'canceled'],
    ['running', 'stopping'],
  ] as const)(
    'cancels a Jenkins build that is %s when it is removed from the queue',
    async (state, result) => {
      const ci = await start(databases, 'jenkins');
      ci.jobs.startsAs = 'queued';
      const promotion = await ci.deploy();
      ci.faults.respond = ({ path }) => {
        if (path.includes('cancelItem')) {
          ci.jobs.all[0].state = state;
        }
        return undefined;
      };
      await ci.engine.abortPromotion(promotion.id, ADA);
      await until(() => ci.jobs.all[0].state === result);
      ci.jobs.all[0].state = 'canceled';
      expect(await ci.ended(promotion)).toMatchObject({
        phase: 'Aborted',
        message: 'Aborted by ada.',
      });
    },
  );

  it('delays the next promotion until the job has stopped, across a restart', async () => {
    const ci = await start(databases, 'github-actions');
    const promotion = await ci.deploy();
    await ci.engine.abortPromotion(promotion.id, ADA);
    await ci.waitForMessage(promotion, /Waiting until "status" is "completed"/);
    ci.jobs.startsAs = 'succeeded';
    const next = await ci.promote('1.4.3');
    await ci.restart();
    expect(await ci.details(next)).toMatchObject({ phase: 'Pending' });

    ci.jobs.all[0].state = 'canceled';
    expect(await ci.ended(next)).toMatchObject({ phase: 'Succeeded' });
    expect(await ci.details(promotion)).toMatchObject({
      phase: 'Aborted',
      message: 'Aborted by ada.',
    });
  });

  it('cancels a job that starts during the abort', async () => {
    const ci = await start(databases, 'github-actions');
    ci.faults.respond = async ({ path }) => {
      if (path.endsWith('dispatches')) {
        const [{ id }] = await ci.promotions();
        await ci.engine.abortPromotion(id, ADA);
        await sleep(200);
      }
      return undefined;
    };
    await ci.promote('1.4.2');
    await until(() => ci.jobs.all[0]?.state === 'stopping');
    expect(ci.jobs.all).toHaveLength(1);
  });

  it('refuses a retry after a failed cancellation', async () => {
    const ci = await start(databases, 'github-actions');
    const promotion = await ci.deploy();
    ci.faults.respond = () => ({ status: 403 });
    await ci.engine.abortPromotion(promotion.id, ADA);
    expect(await ci.ended(promotion)).toMatchObject({
      phase: 'Aborted',
      message: expect.stringMatching(
        /Cleanup failed. Step 'Cancel the workflow'.*403/,
      ),
    });
    expect(await ci.engine.previewRetry(promotion.id, ADA)).toEqual({
      conflict: expect.stringContaining(
        "The job of step 'Start the workflow' may still be running",
      ),
    });
  });

  it('gives up after a long outage, and refuses a retry with other steps for a day', async () => {
    const ci = await start(databases, 'github-actions', text =>
      text.replace(', errorThreshold: 5', ''),
    );
    const promotion = await ci.deploy();
    ci.faults.respond = () => ({
      status: 503,
      headers: { 'retry-after': '30' },
    });
    expect(await ci.ended(promotion)).toMatchObject({
      phase: 'Errored',
      message: expect.stringContaining(
        'Polling failed for 10m. The server returned 503',
      ),
    });
    await ci.edit(text => text.replace('timeout: 1h', 'timeout: 2h'));
    await expect(ci.retry(promotion)).rejects.toThrow(
      'another one because the steps changed',
    );
    ci.clock.skippedMs += 25 * 60 * 60_000;
    expect(await ci.retry(promotion)).toMatchObject({
      retryStart: { restartReason: 'StepsChanged' },
    });
  });

  it('accepts a retry with other steps if the job has no jobUrl', async () => {
    const ci = await start(databases, 'github-actions', text =>
      text.replace('jobUrl:', 'page:'),
    );
    const promotion = await ci.deploy();
    ci.faults.respond = () => ({ status: 401 });
    await ci.ended(promotion);
    await ci.edit(text => text.replace('timeout: 1h', 'timeout: 2h'));
    expect(await ci.retry(promotion)).toMatchObject({
      retryStart: { restartReason: 'StepsChanged' },
    });
  });

  it('aborts a pending retry that would start a second job', async () => {
    const readsLabel = (text: string) =>
      text.replace('freight.version', 'size(freight.labels)');
    const ci = await start(databases, 'github-actions', readsLabel);
    const promotion = await ci.deploy();
    ci.faults.respond = () => ({ status: 401 });
    await ci.ended(promotion);
    ci.faults.respond = undefined;
    await ci.edit(readsLabel, [approvalGate('review')]);
    const { promotion: pending } = await ci.engine.retryPromotion(
      promotion.id,
      { request: true },
      ADA,
    );
    expect(pending).toMatchObject({ phase: 'Pending' });

    const labels = { risk: 'high' };
    await ci.engine.updateFreight(ci.id, promotion.freight[0], { labels }, ADA);
    await ci.edit(readsLabel);
    await ci.engine.reconcile(ci.id);
    expect(await ci.ended(pending!)).toMatchObject({
      phase: 'Aborted',
      message: expect.stringContaining('may still be running'),
    });
    expect(ci.jobs.all).toMatchObject([{ state: 'running' }]);
  });

  it('does not repeat a request whose outputs the poll does not use', async () => {
    const ci = await start(databases, 'github-actions', text =>
      text.replace(
        'url: ${{ outputs.start.run }}',
        'url: ${{ parameters.url }}/health',
      ),
    );
    let conclusion = 'failure';
    ci.faults.respond = ({ path }) =>
      path.endsWith('/health')
        ? {
            headers: { 'content-type': 'application/json' },
            body: JSON.stringify({ status: 'completed', conclusion }),
          }
        : undefined;
    const promotion = await ci.promote('1.4.2');
    expect(await ci.ended(promotion)).toMatchObject({ phase: 'Failed' });

    conclusion = 'success';
    expect(await ci.ended(await ci.retry(promotion))).toMatchObject({
      phase: 'Succeeded',
    });
    expect(ci.jobs.all).toHaveLength(1);
  });

  it('does not count a chat message as a cancellation', async () => {
    const ci = await start(databases, 'github-actions', text => {
      const document = parse(text);
      const { steps } = document.spec.tasks['github-actions'];
      steps.pop();
      steps[2].with.url = '${{ parameters.url }}/chat';
      steps[2].with.json = { text: 'Aborted ${{ outputs.start.jobUrl }}' };
      return JSON.stringify(document);
    });
    const promotion = await ci.deploy();
    ci.faults.respond = ({ path }) =>
      path.endsWith('/chat') ? { status: 202 } : undefined;
    await ci.engine.abortPromotion(promotion.id, ADA);
    expect(await ci.ended(promotion)).toMatchObject({
      message: 'Aborted by ada.',
    });
    await expect(ci.retry(promotion)).rejects.toThrow('may still be running');
  });

  it('restarts only the failed one of two jobs', async () => {
    const ci = await start(databases, 'github-actions', text => {
      const document = parse(text);
      const { steps } = document.spec.tasks['github-actions'];
      steps.splice(1, 0, { ...steps[0], id: 'other' });
      return JSON.stringify(document);
    });
    const promotion = await ci.deploy();
    ci.jobs.all[0].state = 'failed';
    await ci.ended(promotion);

    ci.jobs.startsAs = 'succeeded';
    await ci.ended(await ci.retry(promotion));
    expect(ci.jobs.all.map(job => job.state)).toEqual([
      'failed',
      'running',
      'succeeded',
    ]);
  });
});

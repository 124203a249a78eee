import { createMockDirectory } from '@backstage/backend-test-utils';
import { FreightRequest } from '@promotions/backstage-plugin-promotions-common';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { Bench } from '../worker/__testUtils__/bench';

const directory = createMockDirectory();
const bench = new Bench(directory);
beforeEach(() => bench.clear());

describe('a runner', () => {
  it('receives its rendered configuration', async () => {
    let seen: unknown;
    const host = bench.host(
      [
        { uses: 'first', id: 'repo' },
        {
          uses: 'second',
          with: {
            url: '${{ vars.base }}/x',
            tag: '${{ freight.images.podinfo.tag }}',
            commit: '${{ outputs.repo.commit }}',
            count: '${{ 1 + 1 }}',
            by: '${{ promotion.requestedBy }} to ${{ stage.name }}',
            of: '${{ entity.metadata.name }} ${{ pipeline.name }}',
          },
        },
      ],
      {
        vars: { base: 'https://git/${{ entity.metadata.name }}' },
        runners: [
          bench.runner('first', () => ({
            status: 'Succeeded',
            output: { commit: 'abc' },
          })),
          bench.runner('second', ({ config }) => {
            seen = config;
            return { status: 'Succeeded' };
          }),
        ],
      },
    );
    await host.advance();
    expect(seen).toEqual({
      url: 'https://git/example/x',
      tag: '6.1.0',
      commit: 'abc',
      count: 2,
      by: 'user:default/guest to dev',
      of: 'example example',
    });
  });

  it.each<[string, Record<string, unknown>, string]>([
    [
      'an expression is invalid',
      { path: '${{ nope }}' },
      "Cannot evaluate `nope` in `with.path`: Unknown variable 'nope'.",
    ],
    [
      'the configuration does not match the schema',
      { path: 3, more: true },
      "Invalid configuration for 'typed': path: ",
    ],
  ])('never starts when %s', async (_name, config, message) => {
    const host = bench.host(
      [{ uses: 'typed', with: config, retry: { errorThreshold: 3 } }],
      {
        runners: [
          bench.runner('typed', undefined, {
            schema: { config: z.strictObject({ path: z.string() }) },
          }),
        ],
      },
    );
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(bench.ran).toEqual([]);
    expect(host.step('typed')).toMatchObject({
      state: 'Errored',
      attempts: 0,
      message: expect.stringContaining(message),
    });
  });

  it('never starts when the vars are invalid', async () => {
    const host = bench.host([{ uses: 'succeed' }], {
      vars: { a: '${{ 1 + }}' },
    });
    await host.advance();
    expect(host.step('succeed')?.message).toContain('`vars.a`: ');
    expect(bench.ran).toEqual([]);
  });

  it('receives copies that it can modify safely', async () => {
    let seen: StepContext<unknown> | undefined;
    const mutating = bench.runner('vandal', context => {
      // A snapshot of the context, without functions.
      seen = JSON.parse(JSON.stringify({ ...context, signal: undefined }));
      context.stage.name = 'other';
      Object.assign(context.promotion!, { stage: 'other' });
      context.freight.length = 0;
      context.state.a = { x: 2 };
      Object.assign(context.entity, { metadata: {} });
      Object.assign(context.config, { a: 2 });
      return { status: 'Succeeded' };
    });
    const host = bench.host(
      [
        { uses: 'vandal', id: 'a', with: { a: 1 } },
        { uses: 'vandal', id: 'b', with: { a: 1 } },
      ],
      { runners: [mutating] },
    );
    await host.advance();
    expect(seen).toMatchObject({
      alias: 'b',
      config: { a: 1 },
      state: { a: {} },
      stage: { name: 'dev' },
      promotion: { stage: 'dev', requestedBy: 'user:default/guest' },
      freight: [{ alias: 'calm-otter' }],
      entity: { metadata: { name: 'example' } },
      pipeline: { name: 'example', entityRef: 'component:default/example' },
      idempotencyKey: `${host.work.ref.id}/b`,
      attempt: 1,
      replay: false,
      uiBaseUrl: 'http://localhost:3000',
    });
  });

  it('receives the complete step context', async () => {
    let seen: StepContext<unknown> | undefined;
    const inspect = bench.runner('look', context => {
      seen = context;
      return { status: 'Succeeded' };
    });
    const request = (origin: string): FreightRequest => ({
      origin,
      sources: {
        direct: true,
        stages: [],
        availabilityStrategy: 'Any',
        requiredSoakTime: 0,
        selection: 'NewestFreight',
      },
    });
    const freight = (id: string, origin: string) => ({
      id,
      origin,
      alias: `${id}-alias`,
      artifacts: [],
      metadata: {},
      labels: {},
      createdAt: '2026-01-10T11:00:00.000Z',
      createdBy: `origin:${origin}`,
    });
    const promoted = freight('f1', 'app');
    const existing = freight('f2', 'base');
    const { pipeline, entity } = createMockStepContext({ config: {} });
    const host = bench.host([{ uses: 'look' }], {
      runners: [inspect],
      stage: { freight: [request('app'), request('base')] },
      host: {
        facts: async () => ({
          pipeline,
          entity,
          freight: [promoted, existing],
        }),
      },
    });
    await host.advance();
    const { signal, now, ...rest } = seen!;
    expect(signal.aborted).toBe(false);
    expect(now()).toEqual(new Date('2026-01-10T12:00:00.000Z'));
    expect(rest).toEqual({
      config: {},
      state: {},
      alias: 'look',
      filesUsedSince: expect.any(Function),
      pipeline,
      entity,
      stage: expect.objectContaining({ name: 'dev' }),
      promotion: expect.objectContaining({ stage: 'dev' }),
      task: undefined,
      target: undefined,
      trace: undefined,
      freightRequests: [request('app'), request('base')],
      freight: [promoted, existing],
      workDir: expect.stringContaining(host.work.ref.id),
      uiBaseUrl: 'http://localhost:3000',
      logger: expect.objectContaining({ info: expect.any(Function) }),
      idempotencyKey: `${host.work.ref.id}/look`,
      attempt: 1,
      startedAt: '2026-01-10T12:00:00.000Z',
      withoutSecrets: expect.any(Function),
      replay: false,
      left: [],
      commitsIn: expect.any(Function),
      declaredPushes: expect.any(Function),
      earlierOutput: expect.any(Function),
      upstreamOutputs: expect.any(Function),
      earlierRevisions: expect.any(Function),
      replacedRevisions: expect.any(Function),
      previousOutputs: expect.any(Function),
      beforeEffect: expect.any(Function),
      outbound: expect.objectContaining({ fetch: expect.any(Function) }),
    });
  });

  it('gets a private working directory that is removed afterwards', async () => {
    let workDir = '';
    let mode = 0;
    const host = bench.host([{ uses: 'look' }], {
      runners: [
        bench.runner('look', context => {
          workDir = context.workDir;
          mode = statSync(workDir).mode % 0o1000;
          return { status: 'Succeeded' };
        }),
      ],
    });
    await host.advance();
    expect(workDir).toBe(join(directory.resolve('base'), host.work.ref.id));
    expect(mode).toBe(0o700);
    expect(existsSync(workDir)).toBe(false);
  });

  it('is aborted on timeout', async () => {
    let reason: unknown;
    const host = bench.host([{ uses: 'slow', retry: { timeout: 30 } }], {
      runners: [
        bench.runner('slow', async ({ signal }) => {
          await sleep(10_000, undefined, { signal }).catch(() => {
            reason = signal.reason;
          });
          return { status: 'Succeeded' };
        }),
      ],
    });
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(String(reason)).toContain('The step timed out');
    expect(host.step('slow')).toMatchObject({
      state: 'Errored',
      message: expect.stringContaining('timed out after'),
    });
  });

  it('is abandoned if it ignores the timeout', async () => {
    const host = bench.host(
      [{ uses: 'deaf', retry: { timeout: 20 } }, { uses: 'succeed' }],
      { runners: [bench.runner('deaf', () => new Promise(() => {}))] },
    );
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(host.states).toBe('Errored Skipped');
  });

  it('receives the trace of its attempt or promotion', async () => {
    const trace = { traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01` };
    const own = { traceparent: `00-${'a'.repeat(32)}-${'c'.repeat(16)}-01` };
    const seen: unknown[] = [];
    const inspect = bench.runner('look', context => {
      seen.push(context.trace);
      return { status: 'Succeeded' };
    });
    const steps = [{ uses: 'look' }];
    await bench.host(steps, { runners: [inspect], trace }).advance();
    await bench
      .host(steps, {
        runners: [inspect],
        trace,
        host: { traced: (_step, run) => run(own) },
      })
      .advance();
    await bench.host(steps, { runners: [inspect] }).advance();
    expect(seen).toEqual([trace, own, undefined]);
  });

  it('can confirm the lease and write to its log', async () => {
    const calls: string[] = [];
    const host = bench.host([{ uses: 'careful' }], {
      host: {
        beforeEffect: async () => {
          calls.push('asked');
        },
      },
      runners: [
        bench.runner('careful', async ({ beforeEffect, logger }) => {
          await beforeEffect();
          logger.info('Done');
          return { status: 'Succeeded' };
        }),
      ],
    });
    await host.advance();
    expect(calls).toEqual(['asked']);
    expect(host.log).toMatchObject([
      { step: 0, attempt: 1, level: 'info', message: 'Done' },
    ]);
  });

  it('cannot cause side effects after its timeout', async () => {
    const calls: string[] = [];
    let rejection: unknown;
    let done = () => {};
    const late = new Promise<void>(resolve => {
      done = resolve;
    });
    const unresponsive = bench.runner(
      'deaf',
      async ({ beforeEffect, signal }) => {
        await new Promise(resolve => signal.addEventListener('abort', resolve));
        rejection = await beforeEffect().catch(error => error);
        done();
        return { status: 'Succeeded' };
      },
    );
    const host = bench.host([{ uses: 'deaf', retry: { timeout: 20 } }], {
      host: {
        beforeEffect: async () => {
          calls.push('asked');
        },
      },
      runners: [unresponsive],
    });
    await host.advance();
    await late;
    expect(calls).toEqual([]);
    expect(rejection).toMatchObject({ message: 'The step timed out.' });
    expect(host.steps[0].state).toBe('Errored');
  });
});

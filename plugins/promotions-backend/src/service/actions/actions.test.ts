import { mockCredentials } from '@backstage/backend-test-utils';
import { actionsRegistryServiceMock } from '@backstage/backend-test-utils/alpha';
import { isPermission } from '@backstage/plugin-permission-common';
import {
  freightCreatePermission,
  gateApprovePermission,
  promotionAbortPermission,
  promotionCreatePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  ALLOW,
  openApprovalGate,
  BEN,
  createTestApi,
  declared,
  DENY,
  TestApi,
} from '@promotions/testkit/api';
import { singleStagePipeline } from '@promotions/testkit/engine';
import { hiddenWorld } from '../router/__testUtils__/hiddenWorld';
import { registerActions } from '.';

function registered(api: TestApi) {
  const actions = actionsRegistryServiceMock();
  registerActions(actions, api);
  return {
    actions,
    /** Invokes an action as a user. */
    act: async (action: string, input: object, user = ADA) => {
      const { output } = await actions.invoke({
        id: `test:${action}`,
        input: { ...input },
        credentials: mockCredentials.user(user),
      });
      return output as any;
    },
  };
}

describeSqlite('actions', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create(), {
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [
          declared('dev', []),
          declared('prod', [], [openApprovalGate('release')]),
        ],
      },
    });
    const freight = await api.freight('1.0.0');
    const { actions, act } = registered(api);
    api.state.audited.length = 0;
    return { api, actions, act, freight, pipeline: api.id };
  }

  it('report a pause of all automation', async () => {
    const { api, act, pipeline } = await setUp();
    const pausedSince = api.state.now.toISOString();
    Object.assign(api.state.configured, { pausedSince });

    const { problems, stages } = await act('get-status', { pipeline });

    expect(problems).toEqual(['All automation is paused.']);
    expect(stages[0].next.summary).toContain('All automation is paused.');
  });

  it('describe a stage that another tool deploys, and refuse to change it', async () => {
    const dev = { ...declared('dev', []), external: { steps: [] } };
    const api = await createTestApi(await databases.create(), {
      pipeline: {
        name: 'podinfo',
        origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
        stages: [dev],
      },
    });
    const { id: freight } = await api.freight('1.0.0');
    const { act } = registered(api);
    const place = { pipeline: api.id, stage: 'dev' };
    const reason = 'Another tool deploys dev.';

    const { stages } = await act('get-status', { pipeline: api.id });
    const { items } = await act('explain-decision', { ...place, freight });

    expect(stages).toMatchObject([{ external: true, noRollback: reason }]);
    expect(stages[0].next.action).toBeUndefined();
    expect(items[0].explanation).toMatchObject({
      status: 'Waiting',
      summary: '1.0.0 is not in dev, which another tool deploys.',
    });
    await expect(act('promote', { ...place, freight })).rejects.toThrow(reason);
    await expect(act('rollback', place)).rejects.toThrow(reason);
    await expect(act('verify', place)).rejects.toThrow(reason);
  });

  async function withReleases(stage: { healthy?: string[] } = {}) {
    const api = await createTestApi(await databases.create(), {
      pipeline: singleStagePipeline({
        stage: {
          ...stage,
          promotion: { steps: [{ uses: 'compose-output', with: { a: 'b' } }] },
        },
      }),
    });
    const { act } = registered(api);
    const pipeline = api.id;
    const place = { pipeline, stage: 'dev' };
    const release = async (action: string, input: object = {}) => {
      api.state.now = new Date(api.state.now.getTime() + 60_000);
      await act(action, { ...place, ...input });
      await api.finish(pipeline, 'dev');
    };
    for (const version of ['1.1.0', '1.2.0', '1.3.0']) {
      const { id } = await api.freight(version);
      await release('promote', { freight: id });
    }
    const dev = async () => (await act('get-status', { pipeline })).stages[0];
    return { api, act, place, release, dev };
  }

  it('list what changed in a failing stage', async () => {
    const { api, act, place, dev } = await withReleases({
      healthy: ['Healthy'],
    });
    await api.engine.reportCondition(
      api.id,
      'dev',
      'Healthy',
      { status: 'False', message: 'HTTP 503' },
      { ref: ADA, kind: 'person' },
    );

    const { findings, investigation } = await dev();

    expect(findings[0].lastChange).toMatch(/^Last change: release of 1.3.0/);
    expect(investigation.changes.slice(0, 2)).toMatchObject([
      { kind: 'failure', detail: 'HTTP 503' },
      { kind: 'release', title: 'Release of 1.3.0', by: ADA },
    ]);
    const { items } = await act('explain-decision', { ...place, limit: 1 });
    expect(items[0].investigation).toEqual(investigation);
  });

  it('go back only once without a version', async () => {
    const { act, place, release, dev } = await withReleases();
    await release('rollback');

    expect((await act('rollback', place)).effect).toEqual({
      kind: 'none',
      message: expect.stringContaining(
        'dev was rolled back from 1.3.0 to 1.2.0',
      ),
    });
    expect((await dev()).earlierVersions).toEqual([
      expect.stringMatching(/^1.3.0 was rolled back/),
      expect.stringMatching(/^1.1.0 was /),
    ]);
  });

  it('deploy an older version without a mark', async () => {
    const { api, release } = await withReleases();
    await release('rollback', { mark: false });

    const { freight, current } = (await api.store.readSnapshot(api.id))!;
    expect(
      freight.find(it => it.id === current[0].freight)?.artifacts,
    ).toMatchObject([{ version: '1.2.0' }]);
    expect(freight.filter(it => it.status.rolledBackFrom?.dev)).toEqual([]);
  });

  it('explain the versions of a stage page by page', async () => {
    const { api, act, pipeline } = await setUp();
    await api.freight('1.1.0');
    const query = { pipeline, stage: 'dev', limit: 1 };

    const first = await act('explain-decision', query);
    const cursor = first.nextCursor;
    const second = await act('explain-decision', { ...query, cursor });

    expect(first.items).toMatchObject([{ version: '1.1.0' }]);
    expect(second.items).toMatchObject([{ version: '1.0.0' }]);
    expect(second.nextCursor).toBeUndefined();
  });

  it('declare whether they are read-only, destructive and idempotent', async () => {
    const { actions } = await setUp();

    const { actions: listed } = await actions.list();

    expect(listed.map(({ name, attributes }) => [name, attributes])).toEqual([
      [
        'list-pipelines',
        { readOnly: true, destructive: false, idempotent: true },
      ],
      [
        'explain-decision',
        { readOnly: true, destructive: false, idempotent: true },
      ],
      [
        'create-freight',
        { readOnly: false, destructive: false, idempotent: true },
      ],
      ['promote', { readOnly: false, destructive: true, idempotent: false }],
      ['approve', { readOnly: false, destructive: true, idempotent: true }],
      ...['get-status', 'wait-for-promotion', 'get-log'].map(name => [
        name,
        { readOnly: true, destructive: false, idempotent: true },
      ]),
      ...['verify', 'abort', 'rollback'].map(name => [
        name,
        { readOnly: false, destructive: true, idempotent: false },
      ]),
      ['validate', { readOnly: true, destructive: false, idempotent: true }],
      [
        'explain-train',
        { readOnly: true, destructive: false, idempotent: true },
      ],
    ]);
  });

  it('explain what a train waits for', async () => {
    const { api, act, pipeline } = await setUp();
    await api
      .call('post', '/trains')
      .send({ pipelines: [pipeline], environment: 'prod' })
      .expect(201);

    expect(await act('explain-train', {})).toMatchObject({
      message: 'Waiting for the approval of podinfo.',
      members: [
        { stage: 'prod', wave: 1, versions: ['1.0.0'], state: 'needsApproval' },
      ],
    });
  });

  it('write nothing for reads and dry runs, and do not audit reads', async () => {
    const { api, act, pipeline, freight } = await setUp();
    const before = await api.store.readSnapshot(pipeline);

    const { items } = await act('list-pipelines', {});
    const { items: decisions } = await act('explain-decision', {
      pipeline,
      freight: freight.alias,
    });
    await act('promote', {
      pipeline,
      stage: 'dev',
      freight: freight.id,
      dryRun: true,
    });

    expect(items).toEqual([
      {
        id: pipeline,
        entityRef: 'component:default/podinfo',
        name: 'podinfo',
        state: 'Active',
      },
    ]);
    expect(decisions.map((each: any) => [each.stage, each.verdict])).toEqual([
      ['dev', 'Eligible'],
      ['prod', 'Waiting'],
    ]);
    expect(await api.store.readSnapshot(pipeline)).toEqual(before);
    expect(api.state.audited.map(({ eventId }) => eventId)).toEqual([
      'create-promotion',
    ]);
  });

  it('create freight once and audit the actor', async () => {
    const { api, act, pipeline } = await setUp();
    const built = {
      pipeline,
      artifacts: [
        { kind: 'image', repository: 'ghcr.io/acme/podinfo', tag: '2.0.0' },
      ],
    };

    const first = await act('create-freight', { ...built, alias: 'new-one' });
    const again = await act('create-freight', built);

    expect(first).toMatchObject({
      created: true,
      freight: { alias: 'new-one', origin: 'app', createdBy: ADA },
    });
    expect(again).toEqual({ ...first, created: false });
    expect(api.state.audited[0]).toMatchObject({
      eventId: 'create-freight',
      outcome: 'succeeded',
      meta: { actor: ADA, via: 'action', alias: 'new-one' },
    });
    await expect(
      act('promote', { pipeline, stage: 'dev', freight: 'new-one' }),
    ).resolves.toMatchObject({ outcome: 'created' });
  });

  it('promote and approve like the API and audit the actor', async () => {
    const { api, act, pipeline, freight } = await setUp();
    const target = { pipeline, stage: 'prod', freight: freight.alias };

    const refused = await act('promote', target).catch(error => error);
    const pending = await act('promote', { ...target, request: true });
    const approved = await act(
      'approve',
      { ...target, gate: 'release', decision: 'approve', comment: 'Fine.' },
      BEN,
    );

    expect(refused).toMatchObject({
      name: 'PromotionRefusedError',
      message: expect.stringContaining(
        'Request approval for the requirement release',
      ),
      decision: { verdict: 'Waiting' },
    });
    expect([pending.outcome, pending.promotion.phase]).toEqual([
      'created',
      'Pending',
    ]);
    expect(approved.decision.verdict).toBe('Eligible');
    const [promotion] = (
      await api.store.listPromotions({ pipelineId: pipeline, limit: 1 })
    ).items;
    expect(promotion).toMatchObject({ phase: 'Running', requestedBy: ADA });
    expect(api.state.audited).toMatchObject([
      {
        eventId: 'create-promotion',
        outcome: 'PromotionRefusedError',
        meta: { actor: ADA, via: 'action', stage: 'prod' },
      },
      { eventId: 'create-promotion', outcome: 'succeeded' },
      {
        eventId: 'approve',
        outcome: 'succeeded',
        meta: {
          actor: BEN,
          via: 'action',
          gate: 'release',
          decision: 'approve',
          comment: 'Fine.',
        },
      },
    ]);
  });

  it('abort only with permission, and say who may', async () => {
    const { api, act, pipeline } = await setUp();
    const target = { pipeline, stage: 'prod', freight: '1.0.0', request: true };
    const promotion = (await act('promote', target)).promotion.id;
    api.state.policy = (permission, user) =>
      user === BEN && isPermission(permission, promotionAbortPermission)
        ? DENY
        : ALLOW;

    const waiting = { promotion, timeoutSeconds: 0 };
    expect(await act('wait-for-promotion', waiting, BEN)).toMatchObject({
      done: false,
      state: 'Waiting',
      permissions: { abort: false },
    });
    expect(
      (await act('get-status', { pipeline }, BEN)).stages[1],
    ).toMatchObject({
      promotions: [{ id: promotion, version: '1.0.0' }],
      permissions: { promote: true, abort: false },
    });
    await expect(act('abort', { promotion }, BEN)).rejects.toMatchObject({
      name: 'NotAllowedError',
    });
    expect(await act('abort', { promotion })).toMatchObject({
      done: true,
      state: 'Aborted',
    });
    expect(api.state.audited.slice(1)).toMatchObject([
      { eventId: 'abort-promotion', outcome: 'NotAllowedError' },
      {
        eventId: 'abort-promotion',
        outcome: 'succeeded',
        meta: { actor: ADA, via: 'action', promotionId: promotion },
      },
    ]);
  });

  it('create one promotion per idempotency key', async () => {
    const { act, pipeline, freight } = await setUp();
    const target = {
      pipeline,
      stage: 'dev',
      freight: freight.id,
      idempotencyKey: 'key-1',
    };

    const first = await act('promote', target);
    const again = await act('promote', target);

    expect([first.outcome, again.outcome]).toEqual(['created', 'existing']);
    expect(again.promotion.id).toBe(first.promotion.id);
  });

  it('check the permissions of the invoker', async () => {
    const { api, act, pipeline, freight } = await setUp();
    const target = { pipeline, stage: 'prod', freight: freight.id };
    const approval = { ...target, gate: 'release', decision: 'approve' };
    const built = {
      pipeline,
      artifacts: [{ kind: 'generic', version: '2.0.0' }],
    };
    api.state.policy = (permission, user) =>
      user === BEN &&
      (isPermission(permission, freightCreatePermission) ||
        isPermission(permission, promotionCreatePermission) ||
        isPermission(permission, gateApprovePermission))
        ? DENY
        : ALLOW;

    for (const [action, input] of [
      ['create-freight', built],
      ['promote', { ...target, request: true }],
      ['approve', approval],
    ] as const) {
      await expect(act(action, input, BEN)).rejects.toMatchObject({
        name: 'NotAllowedError',
      });
    }
    expect(await act('approve', approval, ADA)).toMatchObject({
      decision: { verdict: 'Eligible' },
    });
    api.state.policy = () => DENY;
    expect(await act('list-pipelines', {})).toEqual({ items: [] });
    await expect(act('explain-decision', target)).rejects.toMatchObject({
      name: 'NotFoundError',
    });
  });

  it('validate input like the API', async () => {
    const { act, pipeline, freight } = await setUp();
    const target = { pipeline, stage: 'dev', freight: freight.id };

    for (const [action, input] of [
      ['list-pipelines', { cursor: 'a'.repeat(100_000) }],
      ['explain-decision', { pipeline }],
      ['explain-decision', { ...target, pipeline: '../x' }],
      ['create-freight', { pipeline, artifacts: [] }],
      ['create-freight', { pipeline, artifacts: [{ kind: 'image' }] }],
      [
        'create-freight',
        { pipeline, artifacts: [{ kind: 'generic', version: '1', size: 2 }] },
      ],
      ['promote', { ...target, stage: 'DEV!' }],
      ['promote', { ...target, reason: 'a'.repeat(100_000) }],
      ['promote', { ...target, idempotencyKey: 'two words' }],
      ['approve', { ...target, gate: '', decision: 'approve' }],
      ['verify', { pipeline, stage: 'DEV!' }],
      ['get-log', {}],
      ['get-log', { promotion: 'a', limit: 100_000 }],
      ['wait-for-promotion', { promotion: 'a', timeoutSeconds: 60 }],
    ] as const) {
      await expect(act(action, input)).rejects.toMatchObject({
        name: 'InputError',
      });
    }
  });

  it('do not reveal hidden stages and entities', async () => {
    const world = await hiddenWorld(await databases.create());
    const { act } = registered(world.api);
    const { id: pipeline, young, secrets } = world;
    const texts: string[] = [];
    const invoke = async (action: string, input: object) => {
      const result = await act(action, input, BEN).catch(error => ({
        message: error.message,
        decision: error.decision,
      }));
      texts.push(JSON.stringify(result));
    };

    await invoke('list-pipelines', {});
    await invoke('get-status', { pipeline });
    for (const { name: stage } of (await world.api.store.getPipelineDocument(
      pipeline,
    ))!.pipeline!.stages.filter(({ name }) => name !== 'vault')) {
      await invoke('explain-decision', { pipeline, stage });
      await invoke('promote', {
        pipeline,
        stage,
        freight: young,
        dryRun: true,
      });
      await invoke('promote', { pipeline, stage, freight: young });
      await invoke('rollback', { pipeline, stage, dryRun: true });
    }
    await invoke('verify', { pipeline, stage: 'unknown' });
    const { items } = await world.api.store.listPromotions({
      pipelineId: pipeline,
      limit: 100,
    });
    for (const { id: promotion } of items) {
      await invoke('wait-for-promotion', { promotion, timeoutSeconds: 0 });
      await invoke('get-log', { promotion });
    }
    await invoke('approve', {
      pipeline,
      stage: 'sign',
      freight: young,
      gate: 'sign-off',
      decision: 'approve',
    });

    expect(texts.length).toBeGreaterThan(20);
    expect(
      secrets.filter(secret => texts.some(text => text.includes(secret))),
    ).toEqual([]);
    await expect(
      act('explain-decision', { pipeline, stage: 'vault' }, BEN),
    ).rejects.toMatchObject({ name: 'NotFoundError' });
  });
});

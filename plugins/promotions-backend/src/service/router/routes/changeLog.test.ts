import { mockServices } from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  isReadPermission,
} from '@backstage/plugin-permission-common';
import {
  ChangeLogEntry,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ADA,
  ALLOW,
  BEN,
  component,
  createTestApi,
  DENY,
  openApprovalGate,
  TestApi,
} from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { aPolicy, linearPipeline } from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { upgradeStoredData } from '../../../engine/upgrade/upgradeStoredData';
import { appendTimeline } from '../../../planner/pass/state/appended';
import { service } from '../../../catalog/templates/__testUtils__/service';
import { downTo } from '../../../database/__testUtils__/migrations';
import { updateEntry } from '../../../database/changeLog/entries';
import { migrate } from '../../../database/migrations/migrate';
import { toStoredEntity } from '../../../database/pipelines/storedEntity';
import { changePipeline } from '../../../engine/changePipeline';
import { HistoryArchiver } from '../../../integrations/outbox/HistoryArchiver';

const REPOSITORY = 'https://git.example.com/deploy';
const TEAM = 'group:default/team-a';
const PODINFO = component('podinfo', TEAM);
const HOUR = 3_600_000;
const NOTHING_CONFIGURED = {
  policies: [],
  freezes: [],
  environments: [],
  versions: [],
  rollouts: new Map(),
};

const hash = (digit: number) => String(digit).repeat(40);

/** A pipeline whose only stage is in production, and has a verification task. */
function pipelineWith(name: string, gates = [openApprovalGate('release')]) {
  const base = linearPipeline();
  const [stage] = base.stages;
  const { steps } = stage.promotion;
  const verification = {
    timeout: HOUR,
    failFast: true,
    tasks: [{ id: 'record', steps, blocking: true }],
  };
  const environment = 'production';
  return {
    ...base,
    stages: [{ ...stage, name, environment, gates, targets: [], verification }],
  };
}

async function list(api: TestApi, query: object = {}) {
  const entries: ChangeLogEntry[] = [];
  let cursor: string | undefined;
  do {
    const { body } = await api
      .call('get', '/change-log')
      .query({ limit: 2, ...query, cursor });
    expect(body.error).toBeUndefined();
    entries.push(...body.items);
    cursor = body.nextCursor;
  } while (cursor);
  return entries;
}

function archive({ store, state }: TestApi) {
  const [now, logger] = [() => state.now, mockServices.logger.mock()];
  const limits = { keep: 1, for: 0, batch: 1000 };
  return new HistoryArchiver({ store, limits, now, logger }).run();
}

describeEachDatabase('the change log', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create(), {
      pipeline: null,
    });
    const send = async (
      method: 'post' | 'put' | 'delete',
      path: string,
      body?: object,
      user = ADA,
    ) => {
      api.pass(1000);
      const response = await api.call(method, path, user).send(body);
      expect(response.body.error).toBeUndefined();
      return response.body;
    };
    const declare = (stage: string, gates?: [], more = {}) => {
      api.pass(1000);
      const pipeline = pipelineWith(stage, gates);
      const entity = toStoredEntity(PODINFO);
      return api.store.savePipelineDocument(
        goodDocument({ pipeline, entity, source: 'hello\n', ...more }),
        api.state.now,
      );
    };
    const environment = await send('post', '/environments', {
      name: 'production',
    });
    const { id } = await declare('prod');
    const freight = async (version: string): Promise<string> =>
      (
        await send('post', `/pipelines/${id}/freight`, {
          artifacts: [{ kind: 'generic', name: 'app', version }],
        })
      ).id;
    /** Simulates a worker whose first step pushes the commit, if there is one. */
    const run = async (
      work: { kind: 'promotion' | 'task'; id: string },
      phase: 'Succeeded' | 'Failed',
      commit?: string,
    ) => {
      api.pass(1000);
      const { store, engine, state } = api;
      const lease = (await store.claimWork(work, 'w', state.now, HOUR))!;
      const push: Partial<StepRecord> = {
        state: 'Succeeded',
        finishedAt: state.now.toISOString(),
        left: [{ revision: commit!, repository: REPOSITORY, branch: 'main' }],
      };
      if (commit) {
        const steps = [{ ...lease.steps[0], ...push }];
        await store.saveSteps(work, lease.fence, steps);
      }
      await (lease.kind === 'task'
        ? engine.finishTask(lease, phase)
        : engine.finishPromotion(lease.promotion, lease.fence, phase));
      await api.settle();
    };
    /** Ada requests the version, and Ben approves it. */
    const promote = async (
      version: string,
      phase: 'Succeeded' | 'Failed',
      commit?: string,
    ) => {
      const request = { stage: 'prod', freight: await freight(version) };
      const approval = { gate: 'release', decision: 'approve', comment: 'OK' };
      const path = `/pipelines/${id}`;
      await send('post', `${path}/approvals`, { ...request, ...approval }, BEN);
      const { promotion } = await send('post', `${path}/promotions`, request);
      await run({ kind: 'promotion', id: promotion.id }, phase, commit);
    };
    const runTask = async (
      commit?: string,
      phase: 'Succeeded' | 'Failed' = 'Succeeded',
    ) => {
      const [{ id: runId }] = (await api.store.listRuns(id, { limit: 1 }))
        .items;
      const [task] = await api.store.listTasks(runId);
      await run({ kind: 'task', id: task.id }, phase, commit);
      return runId;
    };
    const writes = (query = {}) => list(api, { category: 'writes', ...query });
    const steps = { send, declare, freight, run, promote, runTask, writes };
    return { api, id, environment, ...steps };
  }

  it('lists each write with its requester, approvers and outcome', async () => {
    const { id, promote, runTask, writes } = await setUp();
    await promote('1.0.0', 'Succeeded', hash(1));
    await runTask(hash(2));
    await promote('2.0.0', 'Failed', hash(3));
    await promote('3.0.0', 'Failed');
    await promote('4.0.0', 'Succeeded', hash(4));
    await runTask();

    const entries = await writes({ environment: 'production' });

    expect(
      entries.map(e => [e.kind, e.versions, e.outcome, e.commits?.[0].commit]),
    ).toEqual([
      ['promotion', ['4.0.0'], 'Succeeded', hash(4)],
      ['promotion', ['2.0.0'], 'Failed', hash(3)],
      ['task', ['1.0.0'], 'Succeeded', hash(2)],
      ['promotion', ['1.0.0'], 'Succeeded', hash(1)],
    ]);
    for (const entry of entries) {
      expect(entry).toMatchObject({
        environments: ['production'],
        pipelineId: id,
        entityRef: 'component:default/podinfo',
        owners: [TEAM],
        stage: 'prod',
        actor: ADA,
        approvals: [{ gate: 'release', by: BEN, comment: 'OK' }],
      });
    }
  });

  it('shows rollbacks and how each release ended, also after archiving', async () => {
    const { api, id, send, freight, run, promote, runTask, writes } =
      await setUp();
    const releases = async () =>
      (await writes()).map(({ versions, rollback, release }) =>
        [versions, rollback && 'rollback', release?.state, release?.failedPhase]
          .filter(Boolean)
          .join(' '),
      );
    await promote('1.0.0', 'Succeeded', hash(1));
    expect(await releases()).toEqual(['1.0.0 Verifying']);
    await runTask();
    await promote('2.0.0', 'Succeeded', hash(2));
    await runTask(undefined, 'Failed');
    expect((await writes())[0]).toMatchObject({
      outcome: 'Succeeded',
      release: { state: 'Failed', failedPhase: 'verification' },
    });
    await promote('3.0.0', 'Succeeded', hash(3));
    await promote('4.0.0', 'Succeeded', hash(4));
    await runTask();
    // Ben's approval of the first promotion also covers the rollback.
    const back = { stage: 'prod', freight: await freight('1.0.0') };
    const { promotion } = await send(
      'post',
      `/pipelines/${id}/promotions`,
      back,
    );
    await run({ kind: 'promotion', id: promotion.id }, 'Succeeded', hash(5));
    await runTask();
    await promote('5.0.0', 'Succeeded', hash(6));
    await runTask();
    const expected = [
      '5.0.0 Succeeded',
      '1.0.0 rollback Succeeded',
      '4.0.0 RolledBack',
      '3.0.0 Superseded',
      '2.0.0 Failed verification',
      '1.0.0 Succeeded',
    ];
    expect(await releases()).toEqual(expected);

    const before = await writes();
    await archive(api);
    expect(await api.store.getPromotion(before[2].id)).toBeUndefined();
    expect(await api.store.getPromotion(before[3].id)).toBeUndefined();
    expect(await writes()).toEqual(before);

    // Version 1.0.0 archives without storing outcomes.
    for (const { release: _release, rollback: _rollback, ...entry } of [
      before[1],
      before[2],
    ]) {
      await updateEntry(api.knex, entry);
    }
    expect(await releases()).toEqual(expected);
  });

  it('names overrides with their reasons, and the user who reran a task', async () => {
    const { id, send, freight, run, runTask, writes } = await setUp();
    const request = { stage: 'prod', freight: await freight('1.0.0') };
    const override = { gates: ['release'], reason: 'Outage' };
    const expiresAt = '2026-12-02T00:00:00Z';
    const path = `/pipelines/${id}`;
    await send('post', `${path}/overrides`, {
      ...request,
      ...override,
      expiresAt,
    });
    const { promotion } = await send('post', `${path}/promotions`, request);
    await run({ kind: 'promotion', id: promotion.id }, 'Succeeded', hash(1));
    const runId = await runTask();
    const approval = { gate: 'release', decision: 'approve' };
    await send('post', `${path}/approvals`, { ...request, ...approval });
    await send('post', `/runs/${runId}/rerun`, {}, BEN);
    await runTask(hash(2));

    expect(await writes()).toMatchObject([
      { kind: 'task', actor: BEN, approvals: [{ by: ADA }] },
      {
        approvals: [],
        overrides: [{ gate: 'release', by: ADA, reason: 'Outage' }],
      },
    ]);
  });

  it('lists an outside commit once, at the time of its detection', async () => {
    const { api, id, writes } = await setUp();
    const at = api.state.now.toISOString();
    const entry = {
      at,
      kind: 'stage.changedOutside' as const,
      actor: 'promotions',
      stage: 'prod',
      message: 'Eve changed prod.',
      data: {
        repository: REPOSITORY,
        branch: 'main',
        commit: hash(1),
        author: 'Eve',
        committedAt: '2001-01-01T00:00:00Z',
        value: 'v9',
      },
    };
    for (let times = 0; times < 2; times++) {
      await changePipeline(api.access, id, snapshot => ({
        next: appendTimeline(snapshot, entry),
        result: undefined,
      }));
    }

    expect(await writes({ environment: 'production' })).toMatchObject([
      {
        at,
        kind: 'outside',
        author: 'Eve',
        versions: ['v9'],
        commits: [{ commit: hash(1) }],
      },
    ]);
  });

  it('keeps rows and their names through renames and removal, and filters them', async () => {
    const { api, environment, send, declare, promote, writes } = await setUp();
    await promote('1.0.0', 'Succeeded', hash(1));
    const before = await writes();
    const deployments = async (name: string) =>
      (await api.call('get', '/fleet/deployments').query({ environment: name }))
        .body.items;

    await declare('live');
    expect(await deployments('production')).toMatchObject([
      { stage: 'prod', environment: 'production' },
    ]);
    expect(await deployments('prod')).toEqual([]);
    await send('put', `/environments/${environment.id}`, { name: 'world' });
    expect(await deployments('world')).toHaveLength(1);
    await api.store.archivePipelines(before[0].entityRef!, [], api.state.now);

    const { at } = before[0];
    const matching = {
      owner: TEAM,
      entityRef: 'Component:default/PodInfo',
      from: at,
      to: api.state.now.toISOString(),
    };
    for (const name of ['production', 'world']) {
      expect(await writes({ ...matching, environment: name })).toEqual(before);
    }
    for (const other of [
      { environment: 'staging' },
      { owner: 'group:default/other' },
      { entityRef: 'component:default/other' },
      { from: matching.to },
      { to: at },
    ]) {
      expect(await writes({ ...matching, ...other })).toEqual([]);
    }
  });

  it('shows who changed a policy, freeze, environment or template, and how', async () => {
    const { api, environment, send } = await setUp();
    const from = new Date(api.state.now.getTime() + 1).toISOString();
    const policy = (approval: object) => ({
      name: 'release',
      environments: ['production'],
      gates: [{ name: 'managers', approval }],
    });
    const strict = policy({ count: 2, from: ['group:default/release'] });
    const { id } = await send('post', '/policies', strict);
    await send('put', `/policies/${id}`, strict);
    await send('put', `/policies/${id}`, policy({ count: 1 }), BEN);
    await send('delete', `/policies/${id}`, undefined, BEN);
    const windows = [{ from: '2027-01-01T00:00:00Z' }];
    const freeze = { name: 'winter', reason: 'Holidays', windows };
    await send('post', '/freezes', freeze);
    await send('post', '/templates', { document: service(1) });
    await send('post', '/templates', { document: service(2) });
    await send('put', '/templates/service/rollout', { version: 2 });
    const path = `/environments/${environment.id}`;
    await send('put', path, { name: 'production', owners: [TEAM] }, BEN);
    await send('delete', path);

    const entries = (
      await list(api, { environment: 'production', from })
    ).reverse();

    expect(entries.map(e => [e.kind, e.name, e.outcome, e.actor])).toEqual([
      ['policy', 'release', 'Created', ADA],
      ['policy', 'release', 'Changed', BEN],
      ['policy', 'release', 'Deleted', BEN],
      ['freeze', 'winter', 'Created', ADA],
      ['template', 'service', 'Created', ADA],
      ['template', 'service', 'Changed', ADA],
      ['template', 'service', 'Changed', ADA],
      ['environment', 'production', 'Changed', BEN],
      ['environment', 'production', 'Deleted', ADA],
    ]);
    expect(entries[1].changes).toEqual([
      { path: 'gates.managers.count', before: '2', after: '1' },
      { path: 'gates.managers.from[0]', before: 'group:default/release' },
    ]);
    expect(entries[5].changes).toContainEqual({
      path: 'spec.stages.prod.gates[0].wait',
      before: '1m',
      after: '2m',
    });
    expect(entries[6].changes).toEqual([
      { path: 'rollout.version', before: '1', after: '2' },
    ]);
    expect(entries[7].changes).toEqual([{ path: 'owners[0]', after: TEAM }]);
    const elsewhere = await list(api, { environment: 'staging' });
    expect(new Set(elsewhere.map(({ kind }) => kind))).toEqual(
      new Set(['freeze', 'template']),
    );
  });

  it('shows how a document changed, and its commit if the location names one', async () => {
    const { api, declare } = await setUp();
    const { status } = goodDocument();
    await declare('prod', []);
    await declare('prod', []);
    await declare('prod', undefined, {
      status: { ...status, url: `${REPOSITORY}/blob/${hash(7)}/p.yaml` },
    });

    const entityRef = 'component:default/podinfo';
    expect(await list(api, { environment: 'production', entityRef })).toEqual([
      expect.objectContaining({
        commits: [{ commit: hash(7) }],
        unknown: ['author'],
      }),
      expect.objectContaining({
        changes: [
          { path: 'stages.prod.gates.release', before: expect.any(String) },
        ],
        // The result of `echo hello | git hash-object --stdin`.
        document: expect.objectContaining({
          blob: 'ce013625030ba8dba906f756967f9e9ca394464a',
        }),
        unknown: ['author', 'commit'],
      }),
      expect.objectContaining({ kind: 'document', outcome: 'Created' }),
    ]);
  });

  it('records changes of the configuration at startup, without the credentials of checks', async () => {
    const api = await createTestApi(await databases.create(), {
      pipeline: null,
    });
    const start = (...tokens: string[]) => {
      api.pass(1000);
      const policies = tokens.map(token =>
        aPolicy('change', {
          gates: [
            {
              kind: 'check',
              name: 'ticket',
              uses: 'http',
              config: { token },
              ttl: 1,
              timeout: 1,
              giveUpAfter: 1,
            },
          ],
        }),
      );
      const configured = { ...NOTHING_CONFIGURED, policies };
      return api.store.recordConfiguration(configured, api.state.now);
    };
    await start('first-token');
    await start('first-token');
    await start('second-token');
    await start();

    const entries = await list(api);

    expect(entries.map(e => [e.outcome, e.actor, e.unknown])).toEqual([
      ['Deleted', undefined, ['author']],
      ['Changed', undefined, ['author']],
      ['Created', undefined, ['author', 'before']],
    ]);
    expect(entries[1].changes).toMatchObject([{ path: 'gates.ticket.config' }]);
    expect(JSON.stringify(entries)).not.toContain('-token');
  });

  it('derives the same writes from stored and archived history after an upgrade', async () => {
    const { api, send, declare, promote, runTask, writes } = await setUp();
    await send('post', '/policies', { name: 'manual', autoPromotion: false });
    await send('post', '/templates', { document: service(1) });
    for (const major of [1, 2, 3]) {
      await promote(`${major}.0.0`, 'Succeeded', hash(major));
      await runTask(hash(major + 3));
    }
    await promote('4.0.0', 'Failed', hash(7));
    await declare('live');
    const recorded = await writes();
    const { store, state } = api;
    await archive(api);
    expect(await store.getPromotion(recorded.at(-1)!.id)).toBeUndefined();
    await downTo(api.knex, '20261231000040_change_log.js');
    await migrate(api.knex);

    await store.recordConfiguration(NOTHING_CONFIGURED, state.now);
    await declare('live', []);
    await upgradeStoredData(api.access);

    // The details of an archived release's outcome are not derived.
    const summary = ({ release, ...entry }: ChangeLogEntry) => ({
      ...entry,
      state: release?.state,
    });
    expect((await writes({ environment: 'production' })).map(summary)).toEqual(
      recorded.map(entry => summary({ ...entry, unknown: ['names'] })),
    );
    const rules = await list(api, { category: 'rules' });
    expect(rules.map(({ kind, actor }) => [kind, actor])).toEqual([
      ['document', undefined],
      ['document', undefined],
      ['template', ADA],
      ['policy', ADA],
      ['document', undefined],
      ['environment', ADA],
    ]);
    const deployments = await api
      .call('get', '/fleet/deployments')
      .query({ environment: 'production' });
    expect(deployments.body.items).toHaveLength(3);
    expect(await api.knex('change_log_to_fill')).toEqual([]);
  });

  it('needs no right to change anything, but unconditional read access', async () => {
    const { api } = await setUp();
    api.state.policy = permission =>
      isReadPermission(permission) ? ALLOW : DENY;
    expect(await list(api)).toHaveLength(2);

    for (const name of [
      'promotions.changelog.read',
      'promotions.pipeline.read',
      'promotions.stage.read',
      'catalog.entity.read',
    ]) {
      api.state.policy = permission =>
        permission.name === name
          ? {
              result: AuthorizeResult.CONDITIONAL,
              pluginId: 'promotions',
              resourceType: 'any',
              conditions: { rule: 'IS_ENTITY_OWNER', resourceType: 'any' },
            }
          : ALLOW;
      const { status, body } = await api.call('get', '/change-log');
      expect([status, body.error.message]).toEqual([
        403,
        expect.stringContaining(name),
      ]);
    }
  });
});

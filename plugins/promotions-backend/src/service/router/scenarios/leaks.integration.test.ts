import {
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import { ADA, ALLOW, BEN } from '@promotions/testkit/api';
import {
  HiddenWorld,
  hiddenWorld,
  VISIBLE,
} from '../__testUtils__/hiddenWorld';

jest.setTimeout(120_000);

/** A request for an operation. */
interface ApiRequest {
  params?: Record<string, string>;
  query?: Record<string, string>;
  body?: object;
}

type OperationId = keyof typeof operations;

type TrainOperationId = Extract<OperationId, `${string}Train${string}`>;

/** Operations that users do not call. */
const SKIPPED: OperationId[] = ['receiveDeploymentEvent'];

/**
 * Requests for every operation, using only names that Ben may know. A new
 * operation must be added here, or the test fails.
 */
function requestsFor({
  id,
  brokenId,
  hidden,
  young,
  waiting,
  inDev,
}: HiddenWorld): Record<Exclude<OperationId, TrainOperationId>, ApiRequest[]> {
  const pipeline = { id };
  const stageOf = (stage: string) => ({ id, stage });
  const inEach = <T>(make: (stage: string) => T): T[] => VISIBLE.map(make);
  const freeze = {
    name: 'freeze',
    reason: 'Because.',
    windows: [{ from: '2027-01-01T00:00:00Z' }],
  };
  const policy = { name: 'policy', autoPromotion: false };
  return {
    listPipelines: [{}, { query: { limit: '1' } }],
    getMatrix: [
      {},
      { query: { limit: '1' } },
      { query: { state: 'behind' } },
      { query: { state: 'frozen,farBehind' } },
    ],
    getFleetChoices: [{}],
    getPipeline: [{ params: pipeline }, { params: { id: brokenId } }],
    getBoard: [
      { params: pipeline },
      { params: pipeline, query: { freightLimit: '1' } },
      { params: { id: brokenId } },
    ],
    refreshPipeline: [{ params: pipeline }, { params: { id: brokenId } }],
    getGeneratedDocument: [{ params: pipeline }],
    getDocumentWarnings: [{ params: pipeline }, { params: { id: brokenId } }],
    validateDocument: [
      { body: { entityRef: 'component:default/podinfo', document: '{}' } },
    ],
    checkDocumentReadiness: [
      { body: { entityRef: 'component:default/podinfo', document: '{}' } },
    ],
    getStageReadiness: inEach(stage => ({ params: { ...pipeline, stage } })),
    getPipelineIdentity: [{ params: pipeline }],
    confirmPipeline: [{ params: pipeline, body: { continues: null } }],
    getDecisions: [
      { params: pipeline, query: { freight: young } },
      { params: pipeline, query: { freight: young, forApprovers: 'true' } },
      { params: pipeline, query: { freight: 'old-otter' } },
      ...inEach(stage => ({ params: pipeline, query: { stage } })),
    ],
    getChanges: inEach(stage => ({
      params: pipeline,
      query: { stage, freight: young },
    })),
    compareFreight: [
      { params: pipeline, query: { from: 'old-otter', to: young } },
    ],
    listTimeline: [
      { params: pipeline, query: { limit: '100' } },
      { params: pipeline, query: { limit: '1' } },
      { params: pipeline, query: { freight: 'old-otter', limit: '3' } },
      ...inEach(stage => ({ params: pipeline, query: { stage } })),
    ],
    listFreight: [
      { params: pipeline },
      { params: pipeline, query: { limit: '1' } },
    ],
    createFreight: [
      {
        params: pipeline,
        body: { artifacts: [{ kind: 'generic', name: 'app', version: '2' }] },
      },
    ],
    getFreight: [
      { params: { id, freight: young } },
      { params: { id, freight: 'old-otter' } },
    ],
    updateFreight: [
      { params: { id, freight: 'old-otter' }, body: { labels: { a: 'b' } } },
    ],
    clearFreight: [
      { params: pipeline, body: { stage: 'prod', freight: young } },
    ],
    withdrawClearing: [
      { params: pipeline, query: { stage: 'prod', freight: young } },
    ],
    listOriginArtifacts: [{ params: pipeline, query: { origin: 'app' } }],
    checkFreight: [
      {
        params: pipeline,
        body: {
          artifacts: [{ kind: 'generic', name: 'app', version: '99.0.0' }],
        },
      },
    ],
    retractFreight: [{ params: pipeline, body: { freight: 'old-otter' } }],
    rejectFreight: [
      {
        params: pipeline,
        body: { stage: 'prod', freight: young, reason: 'No.' },
      },
    ],
    liftRejection: [
      { params: pipeline, query: { stage: 'prod', freight: young } },
    ],
    listPromotions: [
      { params: pipeline },
      { params: pipeline, query: { limit: '1' } },
      { params: pipeline, query: { phase: 'Pending' } },
      ...inEach(stage => ({ params: pipeline, query: { stage } })),
    ],
    createPromotion: [
      ...inEach(stage => ({
        params: pipeline,
        body: { stage, freight: young, dryRun: true },
      })),
      ...inEach(stage => ({
        params: pipeline,
        // A rollback would end the requests that later calls need.
        body: { stage, freight: 'old-otter', rollback: false },
      })),
      ...inEach(stage => ({
        params: pipeline,
        body: { stage, freight: young, request: true },
      })),
    ],
    previewPromotion: inEach(stage => ({
      params: pipeline,
      body: { stage, freight: young },
    })),
    getPromotion: Object.values(waiting).map(promotionId => ({
      params: { promotionId },
    })),
    getPromotionChanges: Object.values(waiting).map(promotionId => ({
      params: { promotionId },
    })),
    abortPromotion: [{ params: { promotionId: waiting.lab } }],
    withdrawRequest: [{ params: { promotionId: waiting.lab } }],
    confirmRequest: [{ params: { promotionId: waiting.lab } }],
    declineRequest: [{ params: { promotionId: waiting.lab }, body: {} }],
    previewRetry: Object.values(waiting).map(promotionId => ({
      params: { promotionId },
    })),
    retryPromotion: [{}, { request: true }].map(body => ({
      params: { promotionId: waiting.lab },
      body,
    })),
    getPromotionLog: [
      { params: { promotionId: inDev.promotionId } },
      { params: { promotionId: waiting.lab }, query: { limit: '1' } },
    ],
    listRuns: [
      { params: pipeline },
      { params: pipeline, query: { limit: '1' } },
      { params: pipeline, query: { freight: 'old-otter' } },
      ...inEach(stage => ({ params: pipeline, query: { stage } })),
    ],
    getDeliveryMetrics: ['environment', 'owner', 'system'].map(groupBy => ({
      query: { groupBy },
    })),
    listDeployments: [{}, { query: { limit: '1', sort: 'leadTime' } }],
    getRun: [{ params: { runId: inDev.runId } }],
    rerun: [
      { params: { runId: inDev.runId }, body: { phase: 'promotionTasks' } },
    ],
    abortRun: [{ params: { runId: inDev.runId } }],
    getTask: [{ params: { taskId: inDev.taskId } }],
    getTaskLog: [{ params: { taskId: inDev.taskId } }],
    listArchive: [
      { params: pipeline },
      { params: pipeline, query: { limit: '1' } },
      { params: pipeline, query: { kind: 'timeline' } },
    ],
    findVersions: ['1.0.0', '1.1.0', '6.6.6', '7.7.7'].map(search => ({
      query: { search, limit: '1' },
    })),
    findCommits: [{ query: { search: 'rounding' } }],
    planBulk: [
      ...['promote', 'approve', 'reject', 'rollBack'].flatMap(action =>
        inEach(environment => ({
          query: { action, environment, pipeline: id },
        })),
      ),
      ...['reject', 'rollBack'].map(action => ({
        query: {
          action,
          search: '1.0.0',
          pipeline: [id, ...hidden.pipelines].join(),
        },
      })),
    ],
    listInbox: [{}, { query: { limit: '1' } }],
    approve: [
      {
        params: pipeline,
        body: {
          stage: 'sign',
          freight: young,
          gate: 'sign-off',
          decision: 'reject',
        },
      },
      {
        params: pipeline,
        body: {
          stage: 'sign',
          freight: young,
          gate: 'unknown',
          decision: 'approve',
        },
      },
    ],
    withdrawApproval: [
      {
        params: pipeline,
        query: { stage: 'sign', freight: young, gate: 'sign-off' },
      },
    ],
    overrideGates: [
      {
        params: pipeline,
        body: {
          stage: 'prod',
          freight: young,
          gates: ['health', 'by-hand'],
          reason: 'Because.',
          expiresAt: '2026-12-01T13:00:00Z',
        },
      },
    ],
    revokeOverride: [{ params: { id, overrideId: 'unknown' } }],
    setHold: [{ params: { ...stageOf('late'), origin: 'app' }, body: {} }],
    liftHold: [{ params: { ...stageOf('late'), origin: 'app' } }],
    runCanaryAction: [
      { params: stageOf('late'), body: { action: 'retry', freight: '1.0.0' } },
    ],
    reportCondition: [
      {
        params: { ...stageOf('late'), type: 'Healthy' },
        body: { status: 'True' },
      },
    ],
    listConditionTransitions: inEach(stage => ({
      params: { ...stageOf(stage), type: 'Healthy' },
    })),
    listFreezes: [{}],
    getCalendar: [{}],
    previewFreeze: [{ body: {} }],
    previewFreezeEnd: [{ params: { freezeId: 'config:holidays' } }],
    previewPolicy: [{ body: {} }],
    createFreeze: [{ body: freeze }],
    updateFreeze: [{ params: { freezeId: 'config:holidays' }, body: freeze }],
    deleteFreeze: [{ params: { freezeId: 'config:holidays' } }],
    listPolicies: [{}],
    createPolicy: [{ body: policy }],
    updatePolicy: [{ params: { policyId: 'config:ours' }, body: policy }],
    deletePolicy: [{ params: { policyId: 'config:ours' } }],
    listTemplates: [{}],
    listTemplateAssignments: [{}],
    getGenerationReport: [{}],
    publishTemplate: [{ body: { document: 'kind: PipelineTemplate' } }],
    previewTemplateRollout: [
      { params: { template: 'service' }, body: { version: 1 } },
    ],
    setTemplateRollout: [
      { params: { template: 'service' }, body: { version: 1 } },
    ],
    listChangeLog: [{}],
    planCatchUp: [{}],
    applyCatchUp: [{ body: { pipelineId: id, digest: 'any' } }],
    listEnvironments: [{}],
    createEnvironment: [{ body: { name: 'environment' } }],
    updateEnvironment: [
      {
        params: { environmentId: 'config:ours' },
        body: { name: 'environment' },
      },
    ],
    deleteEnvironment: [{ params: { environmentId: 'config:ours' } }],
    receiveDeploymentEvent: [],
    listPermissions: [{}],
    getOpenApi: [{}],
    getPipelineSchema: [{}],
    getHealth: [{}],
  };
}

/**
 * Requests a rollback of `prod`, whose gates refer to a hidden stage, during a
 * freeze, and lets the stage recover. Each call leaves the state that the next needs.
 */
async function requestsForRollback({
  api,
  id,
  old,
  young,
  verify,
}: HiddenWorld) {
  const promote = async (body: object) => {
    api.pass(1000);
    const response = await api
      .call('post', `/pipelines/${id}/promotions`, ADA)
      .send({
        stage: 'prod',
        override: ['by-hand', 'health', 'clean'],
        reason: 'Because.',
        ...body,
      });
    expect(response.body).toMatchObject({ outcome: 'created' });
    return response.body.promotion.id as string;
  };
  const reportHealth = async (status: string) => {
    api.pass(1000);
    const params = { id, stage: 'prod', type: 'Healthy' };
    const { method, path } = operations.reportCondition;
    await api
      .call(method, addressOf(path, { params }), ADA)
      .send({ status })
      .expect(200);
    await api.settle();
  };
  for (const freight of [old, young]) {
    await promote({ freight });
    await api.finish(id, 'prod');
  }
  await verify('prod', '1.1.0');
  await reportHealth('True');
  const windows = [
    { from: '2026-01-01T00:00:00Z', to: '2026-12-02T00:00:00Z' },
  ];
  await api
    .call('post', '/freezes', ADA)
    .send({
      name: 'now',
      reason: 'Because.',
      stages: ['prod', 'vault'],
      windows,
    })
    .expect(201);
  await reportHealth('False');
  const params = {
    promotionId: await promote({ freight: old, rollback: true, request: true }),
  };
  await reportHealth('True');
  return {
    confirmRequest: [{ params }],
    declineRequest: [{ params, body: { comment: 'No.' } }],
    withdrawRequest: [{ params }],
  };
}

/** Creates a train of Ada's whose second member is in a pipeline that Ben may not view. */
async function requestsForTrain({
  api,
  id,
  hidden,
  young,
}: HiddenWorld): Promise<Record<TrainOperationId, ApiRequest[]>> {
  await api.freight('1.2.0');
  const { body: train } = await api
    .call('post', '/trains', ADA)
    .send({ environment: 'dev', pipelines: [id, hidden.pipelines[1]] })
    .expect(201);
  await api.finish(id, 'dev');
  const params = { trainId: train.id };
  const drafts = VISIBLE.flatMap(environment =>
    [[], [{ pipeline: id, freight: [young] }]].map(members => ({
      body: { environment, pipelines: [id], members },
    })),
  );
  const member = { id: `${id}/dev` };
  return {
    previewTrain: drafts,
    createTrain: drafts,
    listTrains: [{}, { query: { limit: '1' } }],
    getTrain: [{ params }],
    approveTrain: [
      {
        params,
        body: { members: [{ ...member, promotionId: 'any', plan: 'any' }] },
      },
    ],
    continueTrain: [
      {
        params,
        body: { members: [{ ...member, action: 'replace', freight: [young] }] },
      },
    ],
    withdrawTrain: [{ params }],
    previewTrainRollback: [{ params }],
    rollBackTrain: [{ params, body: {} }],
  };
}

function addressOf(
  path: string,
  { params = {}, query = {} }: ApiRequest,
): string {
  const address = path.replace(/\{(\w+)\}/g, (_, name) =>
    encodeURIComponent(params[name]),
  );
  return `${address}?${new URLSearchParams(query)}`;
}

/** Sends a request and returns the responses of all pages. */
async function fetchAll(
  { api }: HiddenWorld,
  { method, path }: Operation,
  apiRequest: ApiRequest,
  user: string,
): Promise<Array<{ status: number; text: string; body: any }>> {
  const responses = [];
  let { query } = apiRequest;
  for (;;) {
    const address = addressOf(path, { ...apiRequest, query });
    const answer = await api.call(method, address, user).send(apiRequest.body);
    responses.push(answer);
    const cursor = answer.body?.nextCursor;
    if (cursor === undefined) {
      return responses;
    }
    query = { ...query, cursor };
  }
}

/** Returns the response text together with its decoded cursors. */
function searchableText({ text, body }: { text: string; body: any }): string {
  const cursors = [body?.nextCursor, body?.nextFreightCursor].filter(Boolean);
  return [
    text,
    ...cursors.map(cursor => Buffer.from(cursor, 'base64url').toString()),
  ].join('\n');
}

describeSqlite(
  'a user who may see only some entities and stages',
  databases => {
    const setUp = async () => hiddenWorld(await databases.create());

    it('learns nothing about the others from any operation', async () => {
      const leaks: string[] = [];
      const succeeded = new Set<string>();

      const callAll = async (
        world: HiddenWorld,
        requests: Record<string, ApiRequest[]>,
      ) => {
        for (const [id, calls] of Object.entries(requests)) {
          const operation: Operation = operations[id as OperationId];
          for (const apiRequest of calls) {
            for (const answer of await fetchAll(
              world,
              operation,
              apiRequest,
              BEN,
            )) {
              if (answer.status < 300) {
                succeeded.add(id);
              }
              const text = searchableText(answer);
              leaks.push(
                ...world.secrets
                  .filter(secret => text.includes(secret))
                  .map(
                    secret =>
                      `${id} ${JSON.stringify(
                        apiRequest,
                      )} leaks ${secret}: ${text
                        .split(secret)[0]
                        .slice(-120)}…`,
                  ),
              );
            }
          }
        }
      };

      const first = await setUp();
      await callAll(first, requestsFor(first));
      // A rollback would end the requests that the other calls need.
      const second = await setUp();
      await callAll(second, await requestsForRollback(second));
      const third = await setUp();
      await callAll(third, await requestsForTrain(third));

      expect(leaks).toEqual([]);
      // Errors reveal little, so check that most operations succeeded.
      expect(
        Object.values<Operation>(operations)
          .filter(
            ({ tag, id }) => tag !== 'administration' && !succeeded.has(id),
          )
          .map(({ id }) => id)
          .sort(),
      ).toEqual([
        'approveTrain',
        'checkDocumentReadiness',
        'confirmPipeline',
        'continueTrain',
        'getGeneratedDocument',
        'getStageReadiness',
        ...SKIPPED,
        'revokeOverride',
        'rollBackTrain',
        'runCanaryAction',
        'validateDocument',
        'withdrawTrain',
      ]);
    });

    it('cannot read the change log, even with its permission', async () => {
      const { api } = await setUp();
      const { policy } = api.state;
      api.state.policy = (permission, user) =>
        permission.name === 'promotions.changelog.read'
          ? ALLOW
          : policy(permission, user);

      expect((await api.call('get', '/change-log', BEN)).status).toBe(403);
      expect((await api.call('get', '/change-log', ADA)).status).toBe(200);
    });

    it('would see all hidden data with full access', async () => {
      const world = await setUp();
      const texts: string[] = [];
      const calls = requestsFor(world);
      const lists: Array<keyof typeof calls> = [
        'listPipelines',
        'getBoard',
        'getDecisions',
        'listTimeline',
        'listFreight',
        'listPromotions',
        'listRuns',
        'listArchive',
        'listInbox',
      ];

      for (const id of lists) {
        for (const apiRequest of calls[id]) {
          texts.push(
            ...(await fetchAll(world, operations[id], apiRequest, ADA)).map(
              searchableText,
            ),
          );
        }
      }
      for (const id of world.hidden.pipelines) {
        const board = { params: { id } };
        texts.push(
          ...(await fetchAll(world, operations.getBoard, board, ADA)).map(
            searchableText,
          ),
        );
      }

      const all = texts.join('\n');
      expect(world.secrets.filter(secret => !all.includes(secret))).toEqual([]);
    });

    it('gets the same responses for hidden and unknown resources', async () => {
      const world = await setUp();
      const { id, young, hidden } = world;
      const pairs: Array<[OperationId, (name: string) => ApiRequest, string]> =
        [];
      const both = (
        operation: OperationId,
        make: (name: string) => ApiRequest,
        name: string,
      ) => pairs.push([operation, make, name]);
      for (const stage of ['vault', 'attic']) {
        both(
          'getDecisions',
          s => ({ params: { id }, query: { stage: s } }),
          stage,
        );
        both(
          'getChanges',
          s => ({ params: { id }, query: { stage: s, freight: young } }),
          stage,
        );
        both(
          'previewPromotion',
          s => ({ params: { id }, body: { stage: s, freight: young } }),
          stage,
        );
        both(
          'listTimeline',
          s => ({ params: { id }, query: { stage: s } }),
          stage,
        );
        both(
          'listPromotions',
          s => ({ params: { id }, query: { stage: s } }),
          stage,
        );
        both('listRuns', s => ({ params: { id }, query: { stage: s } }), stage);
        both(
          'createPromotion',
          s => ({ params: { id }, body: { stage: s, freight: young } }),
          stage,
        );
        both(
          'clearFreight',
          s => ({ params: { id }, body: { stage: s, freight: young } }),
          stage,
        );
        both(
          'withdrawClearing',
          s => ({ params: { id }, query: { stage: s, freight: young } }),
          stage,
        );
        both(
          'rejectFreight',
          s => ({
            params: { id },
            body: { stage: s, freight: young, reason: 'No.' },
          }),
          stage,
        );
        both(
          'liftRejection',
          s => ({ params: { id }, query: { stage: s, freight: young } }),
          stage,
        );
        both(
          'approve',
          s => ({
            params: { id },
            body: {
              stage: s,
              freight: young,
              gate: 'keys',
              decision: 'approve',
            },
          }),
          stage,
        );
        both(
          'withdrawApproval',
          s => ({
            params: { id },
            query: { stage: s, freight: young, gate: 'keys' },
          }),
          stage,
        );
        both(
          'overrideGates',
          s => ({
            params: { id },
            body: {
              stage: s,
              freight: young,
              gates: ['keys'],
              reason: 'Because.',
              expiresAt: '2026-12-01T13:00:00Z',
            },
          }),
          stage,
        );
        both(
          'setHold',
          s => ({ params: { id, stage: s, origin: 'app' } }),
          stage,
        );
        both(
          'liftHold',
          s => ({ params: { id, stage: s, origin: 'app' } }),
          stage,
        );
        both(
          'reportCondition',
          s => ({
            params: { id, stage: s, type: 'Healthy' },
            body: { status: 'True' },
          }),
          stage,
        );
        both(
          'listConditionTransitions',
          s => ({ params: { id, stage: s, type: 'Healthy' } }),
          stage,
        );
      }
      for (const promotion of hidden.promotions) {
        both('getPromotion', p => ({ params: { promotionId: p } }), promotion);
        both(
          'getPromotionChanges',
          p => ({ params: { promotionId: p } }),
          promotion,
        );
        both('previewRetry', p => ({ params: { promotionId: p } }), promotion);
        both(
          'retryPromotion',
          p => ({ params: { promotionId: p }, body: {} }),
          promotion,
        );
        both(
          'abortPromotion',
          p => ({ params: { promotionId: p } }),
          promotion,
        );
        both(
          'withdrawRequest',
          p => ({ params: { promotionId: p } }),
          promotion,
        );
        both(
          'confirmRequest',
          p => ({ params: { promotionId: p } }),
          promotion,
        );
        both(
          'declineRequest',
          p => ({ params: { promotionId: p }, body: {} }),
          promotion,
        );
        both(
          'getPromotionLog',
          p => ({ params: { promotionId: p } }),
          promotion,
        );
      }
      for (const run of hidden.runs) {
        both('getRun', r => ({ params: { runId: r } }), run);
        both('rerun', r => ({ params: { runId: r }, body: {} }), run);
        both('abortRun', r => ({ params: { runId: r } }), run);
      }
      for (const task of hidden.tasks) {
        both('getTask', t => ({ params: { taskId: t } }), task);
        both('getTaskLog', t => ({ params: { taskId: t } }), task);
      }
      for (const override of hidden.overrides) {
        both(
          'revokeOverride',
          o => ({ params: { id, overrideId: o } }),
          override,
        );
      }
      for (const pipeline of hidden.pipelines) {
        both('getPipeline', p => ({ params: { id: p } }), pipeline);
        both('getBoard', p => ({ params: { id: p } }), pipeline);
        both('listFreight', p => ({ params: { id: p } }), pipeline);
        both('listRuns', p => ({ params: { id: p } }), pipeline);
        both('listArchive', p => ({ params: { id: p } }), pipeline);
        both(
          'createPromotion',
          p => ({ params: { id: p }, body: { stage: 'prod', freight: young } }),
          pipeline,
        );
      }

      for (const [operation, make, name] of pairs) {
        const nowhere = 'nowhere';
        const responses = [];
        for (const each of [name, nowhere]) {
          const [{ status, body }] = await fetchAll(
            world,
            operations[operation],
            make(each),
            BEN,
          );
          const { request: _request, ...rest } = body;
          responses.push({
            operation,
            status,
            text: JSON.stringify(rest).replaceAll(each, 'it'),
          });
        }
        expect(responses[0]).toEqual(responses[1]);
      }
    });

    it('can act in visible stages', async () => {
      const { api, id, young } = await setUp();

      const inbox = await api.call('get', '/inbox', BEN);
      expect(
        inbox.body.items.map((item: any) => [item.stage, item.gates]),
      ).toEqual([['sign', ['sign-off']]]);

      const approved = await api
        .call('post', `/pipelines/${id}/approvals`, BEN)
        .send({
          stage: 'sign',
          freight: young,
          gate: 'sign-off',
          decision: 'approve',
        });
      expect([approved.status, approved.body.verdict]).toEqual([
        200,
        'Eligible',
      ]);
      expect((await api.call('get', '/inbox', BEN)).body.items).toEqual([]);
    });

    it('sees archived records without hidden data', async () => {
      const { api, id } = await setUp();
      const archive = async (user: string) =>
        (await api.call('get', `/pipelines/${id}/archive`, user)).body.items;

      expect(await archive(BEN)).toMatchObject([
        {
          id: 'AR1',
          stage: 'dev',
          record: {
            message: 'A promotion was requested.',
            data: {
              decision: {
                requirements: [
                  {
                    status: 'Unmet',
                    message: 'Blocked by a stage that you cannot view.',
                  },
                ],
              },
            },
          },
        },
      ]);
      expect(await archive(ADA)).toHaveLength(2);
    });

    it('sees that a hidden requirement is unmet', async () => {
      const { api, id, young } = await setUp();

      const { body } = await api.call(
        'get',
        `/pipelines/${id}/decisions?stage=late&freight=${young}`,
        BEN,
      );

      expect(body.items[0]).toMatchObject({
        verdict: 'Blocked',
        requirements: expect.arrayContaining([
          {
            id: 'upstream',
            kind: 'upstream',
            status: 'Unmet',
            message: 'Blocked by a stage that you cannot view.',
          },
        ]),
      });
    });
  },
);

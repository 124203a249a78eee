import { TestApi } from '@promotions/testkit/api';

/** Returns a valid request for an operation. */
export function validRequest(
  operationId: string,
  given: { id: string; freight: string; promotionId: string },
): { params: Record<string, string>; query: string; body?: object } {
  const { id, freight, promotionId } = given;
  const params = {
    id,
    freight,
    promotionId,
    runId: 'R1',
    taskId: 'T1',
    stage: 'dev',
    origin: 'app',
    type: 'Healthy',
    overrideId: 'o1',
    freezeId: 'f1',
    policyId: 'p1',
    environmentId: 'e1',
    template: 'service',
    trainId: 't1',
  };
  const freeze = {
    name: 'holidays',
    reason: 'Holiday break.',
    windows: [{ schedule: '0 9 * * 1-5', duration: '8h' }],
  };
  const policy = {
    name: 'ours',
    autoPromotion: true,
    entities: { kind: 'Component' },
    stages: ['dev'],
    gates: [{ name: 'slow', wait: '10m' }],
  };
  const bodies: Record<string, object> = {
    createFreight: {
      artifacts: [{ kind: 'generic', name: 'x', version: '9' }],
    },
    updateFreight: { alias: 'renamed' },
    clearFreight: { stage: 'prod', freight },
    rejectFreight: { freight, reason: 'Because.' },
    createPromotion: { stage: 'dev', freight },
    previewPromotion: { stage: 'dev', freight },
    retryPromotion: { reason: 'Because.' },
    declineRequest: { comment: 'Because.' },
    rerun: { phase: 'promotionTasks' },
    approve: { stage: 'dev', freight, gate: 'release', decision: 'approve' },
    overrideGates: {
      stage: 'dev',
      freight,
      gates: ['release'],
      reason: 'Because.',
      expiresAt: '2026-12-02T12:00:00Z',
    },
    confirmPipeline: { continues: null },
    checkFreight: {
      artifacts: [{ kind: 'generic', name: 'app', version: '9.0.0' }],
    },
    retractFreight: { freight },
    applyCatchUp: { pipelineId: 'unknown', digest: 'any' },
    validateDocument: {
      entityRef: 'component:default/podinfo',
      document: '{}',
    },
    checkDocumentReadiness: {
      entityRef: 'component:default/podinfo',
      document: '{}',
    },
    previewTrain: { environment: 'dev', pipelines: [id] },
    createTrain: { environment: 'dev', pipelines: [id] },
    approveTrain: { members: [{ id: `${id}/dev`, promotionId, plan: 'any' }] },
    continueTrain: { members: [{ id: `${id}/dev`, action: 'retry' }] },
    rollBackTrain: {},
    setHold: { reason: 'Because.' },
    runCanaryAction: { action: 'continue', freight, step: 2 },
    reportCondition: { status: 'True', message: 'Well.', ttl: '10m' },
    previewFreeze: { stages: ['prod'] },
    previewPolicy: { stages: ['prod'] },
    createFreeze: freeze,
    updateFreeze: freeze,
    createEnvironment: { name: 'production', owns: { targets: ['prod'] } },
    updateEnvironment: { name: 'production' },
    createPolicy: policy,
    updatePolicy: policy,
    publishTemplate: { document: 'kind: PipelineTemplate' },
    previewTemplateRollout: { version: 1, next: { version: 2 }, assign: {} },
    setTemplateRollout: { version: 1, next: { version: 2 }, assign: {} },
    receiveDeploymentEvent: {
      id: 'e1',
      at: '2026-12-01T12:00:00Z',
      pipeline: id,
      stage: 'dev',
      target: 'dev',
      revision: '1.0.0',
      phase: 'Succeeded',
    },
  };
  const queries: Record<string, string> = {
    getDecisions: `?freight=${freight}`,
    getChanges: `?freight=${freight}&stage=dev`,
    compareFreight: `?from=${freight}&to=${freight}`,
    listOriginArtifacts: '?origin=app',
    findVersions: '?search=1.0.0',
    findCommits: '?search=rounding',
    planBulk: `?action=promote&environment=dev&pipeline=${id}`,
    liftRejection: `?freight=${freight}`,
    withdrawClearing: `?freight=${freight}&stage=dev`,
    withdrawApproval: `?freight=${freight}&stage=dev&gate=release`,
  };
  return {
    params,
    query: queries[operationId] ?? '',
    body: bodies[operationId],
  };
}

export function addressOf(
  path: string,
  params: Record<string, string>,
): string {
  return path.replace(/\{(\w+)\}/g, (_, name) => params[name]);
}

/** Returns all rows of the database. */
export async function contents({ knex, fleet }: TestApi): Promise<string[]> {
  // Catch up first, because any read may update derived tables.
  await fleet.projector.catchUp();
  const tables: Array<{ name: string }> =
    knex.client.config.client === 'pg'
      ? await knex('pg_tables')
          .select({ name: 'tablename' })
          .whereRaw('schemaname = current_schema()')
      : await knex('sqlite_master').select('name').where({ type: 'table' });
  const rows = await Promise.all(
    tables.map(async ({ name }) =>
      (await knex(name).select()).map(row => `${name} ${JSON.stringify(row)}`),
    ),
  );
  return rows.flat().sort();
}

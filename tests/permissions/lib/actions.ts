import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { randomUUID } from 'node:crypto';

export interface Attempt {
  /** Client of the caller under test. */
  client: PromotionsClient;
  /** Unrestricted client, to prepare the attempt. */
  service: PromotionsClient;
  /** Pipeline id. */
  id: string;
  stage: string;
  /** Runs a preparation, unless a refused attempt has left its result unused. */
  prepare<T>(create: () => Promise<T>): Promise<T>;
}

const reason = 'Incident';

/**
 * API calls that succeed if the caller is authorized. Each is named after the
 * permissions that it requires, without the prefix `promotions.`.
 */
export const actions = {
  'pipeline.read': ({ client, id }) => client.getPipeline(id),
  'pipeline.refresh': ({ client, id }) => client.refreshPipeline(id),
  'freight.create': ({ client, id }) => createFreight(client, id),
  'stage.read': ({ client, id, stage }) => client.getDecisions(id, { stage }),
  'promotion.create': async attempt =>
    requestPromotion(attempt.client, attempt, await prepareFreight(attempt)),
  'promotion.abort': async attempt => {
    const { id } = await attempt.prepare(async () =>
      requestPromotion(attempt.service, attempt, await clearFreight(attempt)),
    );
    await attempt.client.abortPromotion(id);
  },
  'freight.approve': async attempt =>
    attempt.client.clearFreight(attempt.id, await prepareFreight(attempt)),
  'freight.reject': async attempt =>
    attempt.client.rejectFreight(attempt.id, {
      ...(await prepareFreight(attempt)),
      reason,
    }),
  'hold.manage': async ({ client, service, id, stage }) => {
    await client.setHold(id, { stage, origin: 'default' });
    await service.liftHold(id, { stage, origin: 'default' });
  },
  'condition.report': ({ client, id, stage }) =>
    client.reportCondition(id, stage, 'Tested', { status: 'True' }),
  'gate.approve': async attempt =>
    attempt.client.approve(attempt.id, {
      ...(await prepareFreight(attempt)),
      gate: 'review',
      decision: 'approve',
    }),
  'gate.override': async attempt =>
    attempt.client.overrideGates(attempt.id, {
      ...(await prepareFreight(attempt)),
      gates: ['review'],
      reason,
      expiresAt: new Date(Date.now() + 600_000).toISOString(),
    }),
  'promotion.create + gate.override': async attempt =>
    attempt.client.createPromotion(attempt.id, {
      ...(await prepareFreight(attempt)),
      override: ['review'],
      reason,
    }),
  'freeze.manage': ({ client }) => client.listFreezes(),
  'policy.manage': ({ client }) => client.listPolicies(),
  'environment.manage': ({ client }) => client.listEnvironments(),
  'template.manage': ({ client }) => client.listTemplates(),
  'changelog.read': ({ client }) => client.listChangeLog(),
} satisfies Record<string, (attempt: Attempt) => Promise<unknown>>;

function createFreight(client: PromotionsClient, id: string) {
  return client.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version: randomUUID() }],
  });
}

/** Creates freight that only lacks the approval of the stage. */
async function clearFreight({ service, id, stage }: Attempt) {
  const { id: freight } = await createFreight(service, id);
  await service.clearFreight(id, { stage, freight });
  return { stage, freight };
}

function prepareFreight(attempt: Attempt) {
  return attempt.prepare(() => clearFreight(attempt));
}

async function requestPromotion(
  client: PromotionsClient,
  { id }: Attempt,
  target: { stage: string; freight: string },
) {
  const { promotion } = await client.createPromotion(id, {
    ...target,
    request: true,
  });
  return promotion!;
}

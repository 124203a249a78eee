import { Entity } from '@backstage/catalog-model';
import {
  changePipeline,
  Registry,
  toStoredEntity,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { baselineDestination } from '@promotions/backstage-plugin-promotions-common/internal';
import { withBaseline } from '@promotions/backstage-plugin-promotions-backend/planner';
import { component, TestApi } from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';
import { createTestEngine } from '@promotions/testkit/engine';
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { ROOT } from '../../docs/lib/pages';
import { pipelineOf } from '../../docs/lib/yaml';

const TEAM = 'group:default/team-reports';
const MEMBERS = ['user:default/ada', 'user:default/rita'];
const REPORTS = component('reports', TEAM);

/** The catalog that the scenario needs. */
export const ENTITIES: Entity[] = [
  REPORTS,
  {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Group',
    metadata: { name: 'team-reports', namespace: 'default' },
    relations: MEMBERS.map(targetRef => ({ type: 'hasMember', targetRef })),
  },
];

/** The same owners, for an engine without a catalog. */
export const PEOPLE = { owners: [TEAM], members: { [TEAM]: MEMBERS } };

const LEASE_MS = 20_000;
const DAY_MS = 86_400_000;

/**
 * Stores the rules of the demo's configuration, which the test API does not
 * read, and adds a rollout, a planned freeze and an ended one.
 */
export async function addRules(api: TestApi) {
  const { environments, policies } = readDemoFile(
    'app-config.demo.yaml',
  ).promotions;
  for (const [list, items] of Object.entries({ environments, policies })) {
    for (const [index, item] of items.entries()) {
      await send(api, 'post', `/${list}`, { ...item, position: index + 1 });
    }
  }
  for (const document of readDemoFile('templates.yaml')) {
    await send(api, 'post', '/templates', { document });
  }
  await send(api, 'put', '/templates/service/rollout', {
    version: 1,
    next: { version: 2, share: 50 },
  });
  await send(api, 'post', '/freezes', {
    name: 'migration',
    reason: 'The database moves.',
    environments: ['production'],
    windows: [{ from: inDays(api, 30), to: inDays(api, 31) }],
  });
  const { id } = await send(api, 'post', '/freezes', {
    name: 'outage',
    reason: 'The registry is down.',
    windows: [{ from: inDays(api, -1), to: inDays(api, 1) }],
  });
  await send(api, 'delete', `/freezes/${id}`);
}

/** Adds the pipeline of `reports.yaml`, and runs a promotion until it waits. */
export async function startPromotion(
  database: TestDatabase,
  registry: Registry,
): Promise<Promotion> {
  const source = fs.readFileSync(path.join(__dirname, 'reports.yaml'), 'utf8');
  const engine = await createTestEngine(database, {
    pipeline: pipelineOf(source, registry),
    document: {
      entityRef: 'component:default/reports',
      ref: 'url:https://git.example.com/reports/promotions.yaml',
      entity: toStoredEntity(REPORTS),
      source,
    },
    people: PEOPLE,
    worker: {},
  });
  const promotion = await engine.promote('1.4.2');
  await engine.waitForMessage(promotion, /./);
  await engine.stop();
  return promotion;
}

/** Adds a version with one rejection, and one that was lifted. */
export async function addRejections(api: TestApi, { pipelineId }: Promotion) {
  const pipeline = `/pipelines/${pipelineId}`;
  const { id: freight } = await send(api, 'post', `${pipeline}/freight`, {
    artifacts: [{ kind: 'image', repository: 'acme/reports', tag: '1.4.1' }],
  });
  for (const stage of ['staging', 'prod']) {
    await send(api, 'post', `${pipeline}/rejections`, {
      freight,
      stage,
      reason: 'The totals are wrong.',
    });
  }
  const lifted = new URLSearchParams({ freight, stage: 'staging' });
  await send(api, 'delete', `${pipeline}/rejections?${lifted}`);
}

/** Adds the version that `dev` ran before its first promotion. */
export async function addBaseline(api: TestApi, { pipelineId }: Promotion) {
  const { id } = await send(api, 'post', `/pipelines/${pipelineId}/freight`, {
    artifacts: [{ kind: 'image', repository: 'acme/reports', tag: '1.4.0' }],
  });
  await changePipeline(api.access, pipelineId, (snapshot, now) => {
    const [dev] = snapshot.pipeline.stages;
    const baseline = {
      replacedAt: now.toISOString(),
      destination: baselineDestination(dev, uses =>
        api.access.registry.steps.get(uses),
      ),
    };
    const place = { stage: dev.name, freight: id };
    return { next: withBaseline(snapshot, place, baseline), result: undefined };
  });
}

/** Leaves unfinished work in the other stages of the promotion's pipeline. */
export async function addUnfinishedWork(
  api: TestApi,
  { pipelineId: id, freight: [freight] }: Promotion,
) {
  const post = (resource: string, body: object) =>
    send(api, 'post', `/pipelines/${id}/${resource}`, { freight, ...body });
  const urgent = { stage: 'staging', reason: 'Fixes an outage.' };
  await post('clearings', urgent);
  await post('overrides', {
    ...urgent,
    gates: ['review'],
    expiresAt: inDays(api, 1),
  });
  const { promotion } = await post('promotions', urgent);
  await api.store.claimWork(
    { kind: 'promotion', id: promotion.id },
    'worker-1',
    api.state.now,
    LEASE_MS,
  );
  await post('promotions', {
    stage: 'prod',
    reason: 'The quarter ends.',
    request: true,
  });
  await send(api, 'put', `/pipelines/${id}/stages/dev/holds/app`, {
    reason: 'Waiting for the backup.',
  });
  api.pass(2 * LEASE_MS);
}

async function send(
  api: TestApi,
  method: 'post' | 'put' | 'delete',
  resource: string,
  body?: object,
) {
  const response = await api.call(method, resource).send(body);
  if (!response.ok) {
    throw new Error(`${method} ${resource} failed: ${response.text}`);
  }
  return response.body;
}

/** Parses a configuration file, with the defaults of its variables. */
function readDemoFile(name: string) {
  const text = fs.readFileSync(path.join(ROOT, 'demo', name), 'utf8');
  return parse(text.replace(/\$\{\w+:-([^}]*)\}/g, '$1'));
}

function inDays(api: TestApi, days: number): string {
  return new Date(api.state.now.getTime() + days * DAY_MS).toISOString();
}

import { mockCredentials } from '@backstage/backend-test-utils';
import catalogPlugin from '@backstage/plugin-catalog-backend';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { createPermissionFeatures } from './permissionFeatures';
import { PolicySetUp } from './policies';

/** Both stages wait for an approval, so that requested promotions stay pending. */
const DOCUMENT = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      gates: [{ name: review, approval: { from: ['group:default/everyone'] } }]
      targets: [{ name: dev }]
    - name: live
      environment: production
      gates: [{ name: review, approval: { from: ['group:default/everyone'] } }]
      targets: [{ name: live }]`;

/** The parent of each group that has one. */
const PARENTS: Record<string, string | undefined> = { sre: 'developers' };

export type Portal = Awaited<ReturnType<typeof startPortal>>;

/**
 * Starts Promotions with Backstage's catalog and permission plugins. Sign-in is
 * simulated. The group `team` owns the component, and `sre` owns production.
 */
export async function startPortal(options: {
  directory: string;
  policy: PolicySetUp;
  /** The groups of each user. */
  users: Record<string, string[]>;
}) {
  const { directory, users } = options;
  const { module, permission } = await options.policy(directory);
  const target = join(directory, 'catalog-info.yaml');
  const entities = createEntities(users);
  await writeFile(target, entities.map(it => stringify(it)).join('---\n'));
  await writeFile(join(directory, 'promotions.yaml'), DOCUMENT);

  const backend = await startBackend({
    entities: false,
    features: [catalogPlugin, ...createPermissionFeatures(module, users)],
    config: {
      permission,
      backend: {
        database: { client: 'better-sqlite3', connection: ':memory:' },
      },
      catalog: {
        rules: [{ allow: ['Component', 'Group', 'Location'] }],
        locations: [{ type: 'file', target }],
      },
      promotions: {
        environments: [{ name: 'production', owners: ['group:sre'] }],
      },
    },
  });

  /** Reads from another plugin's API with a service token. */
  const get = async (path: string) => {
    const response = await fetch(`${backend.baseUrl}/api/${path}`, {
      headers: { authorization: mockCredentials.service.header() },
    });
    return response.json();
  };
  try {
    await until(async () => {
      const found = await get('catalog/entities?filter=spec.type=test');
      return found.length === entities.length;
    });
    await backend.runTask('read-documents');
    return { backend, get, pipelineId: (await backend.pipeline()).id };
  } catch (error) {
    await backend.stop();
    throw error;
  }
}

function createEntities(users: Record<string, string[]>) {
  const apiVersion = 'backstage.io/v1alpha1';
  const groups = [...new Set(Object.values(users).flat())].map(name => ({
    apiVersion,
    kind: 'Group',
    metadata: { name },
    spec: {
      type: 'test',
      parent: PARENTS[name],
      children: [],
      members: Object.keys(users).filter(user => users[user].includes(name)),
    },
  }));
  const component = {
    apiVersion,
    kind: 'Component',
    metadata: {
      name: 'shop',
      annotations: { 'promotions/pipeline-ref': 'dir:.' },
    },
    spec: { type: 'test', owner: 'team', lifecycle: 'production' },
  };
  const everyone = {
    apiVersion,
    kind: 'Group',
    metadata: { name: 'everyone' },
    spec: { type: 'test', children: [], members: Object.keys(users) },
  };
  return [...groups, everyone, component];
}

import { promotionsPermissions } from '@promotions/backstage-plugin-promotions-common';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { actions } from './lib/actions';
import { rbacPolicy, recommendedPolicy } from './lib/policies';
import { Portal, startPortal } from './lib/startPortal';

/** The groups of each user. `team` owns the component, and `sre` production. */
const USERS = {
  visitor: [],
  developer: ['developers'],
  owner: ['developers', 'team'],
  sre: ['sre'],
  manager: ['release'],
  admin: ['platform'],
  auditor: ['auditors'],
  'developer-manager': ['developers', 'release'],
  'developer-admin': ['developers', 'platform'],
  'owner-admin': ['developers', 'team', 'platform'],
  'owner-auditor': ['developers', 'team', 'auditors'],
  'sre-admin': ['sre', 'platform'],
  'developer-manager-admin': ['developers', 'release', 'platform'],
};

type Caller = keyof typeof USERS | 'service';

const EVERY_USER = Object.keys(USERS) as Caller[];
const OWNERS: Caller[] = ['owner', 'owner-admin', 'owner-auditor'];
const SRES: Caller[] = ['sre', 'sre-admin'];
const MANAGERS: Caller[] = [
  'manager',
  'developer-manager',
  'developer-manager-admin',
];
const ADMINS: Caller[] = [
  'admin',
  'developer-admin',
  'owner-admin',
  'sre-admin',
  'developer-manager-admin',
];

/** The stage `live` is in the reserved environment. */
const BOTH = ['dev', 'live'];

/** An action, the stages to try it in, and the only callers who may do it. */
const TABLE: [keyof typeof actions, string[], Caller[]][] = [
  ['pipeline.read', [], [...EVERY_USER, 'service']],
  ['stage.read', BOTH, [...EVERY_USER, 'service']],
  ['gate.approve', BOTH, EVERY_USER],
  ['pipeline.refresh', [], [...OWNERS, ...MANAGERS, 'service']],
  ['freight.create', [], [...OWNERS, ...MANAGERS, 'service']],
  ['promotion.create', ['dev'], [...OWNERS, ...MANAGERS, 'service']],
  ['promotion.create', ['live'], [...SRES, ...MANAGERS, 'service']],
  ['promotion.abort', ['dev'], [...OWNERS, ...MANAGERS, 'service']],
  ['promotion.abort', ['live'], [...SRES, ...MANAGERS, 'service']],
  ['freight.approve', BOTH, [...MANAGERS, 'service']],
  ['freight.reject', BOTH, [...MANAGERS, 'service']],
  ['hold.manage', BOTH, [...MANAGERS, 'service']],
  ['condition.report', BOTH, [...MANAGERS, 'service']],
  ['gate.override', BOTH, [...ADMINS, 'service']],
  [
    'promotion.create + gate.override',
    ['dev'],
    ['owner-admin', 'developer-manager-admin', 'service'],
  ],
  [
    'promotion.create + gate.override',
    ['live'],
    ['sre-admin', 'developer-manager-admin', 'service'],
  ],
  ['freeze.manage', [], [...MANAGERS, ...ADMINS, 'service']],
  ['policy.manage', [], [...ADMINS, 'service']],
  ['environment.manage', [], [...ADMINS, 'service']],
  ['template.manage', [], [...ADMINS, 'service']],
  ['changelog.read', [], ['auditor', 'owner-auditor', 'service']],
];

const PERMISSIONS = promotionsPermissions.map(({ name }) => name);

it('has a row for every permission', () => {
  expect(TABLE.map(([action]) => `promotions.${action}`)).toEqual(
    expect.arrayContaining(PERMISSIONS),
  );
});

describe.each([
  ['the recommended policy', recommendedPolicy],
  ['the RBAC plugin', rbacPolicy],
])('%s, as the manual configures it', (_name, policy) => {
  let directory: string;
  let portal: Portal;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'promotions-policy-'));
    const users = { ...USERS, contractor: ['team'] };
    portal = await startPortal({ directory, policy, users });
  });

  afterAll(async () => {
    await portal?.backend.stop();
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  });

  /** By action and stage. Each version and request slows down all later calls. */
  const unused = new Map<string, Promise<unknown>>();

  /** @throws if the call fails with any status but 403 */
  async function isAllowed(
    caller: string,
    action: keyof typeof actions,
    stage = '',
  ) {
    const { backend, pipelineId: id } = portal;
    const service = backend.serviceClient;
    const client = caller === 'service' ? service : backend.as(caller);
    const key = `${action} ${stage}`;
    const prepare = <T>(create: () => Promise<T>) => {
      unused.set(key, unused.get(key) ?? create());
      return unused.get(key) as Promise<T>;
    };
    try {
      await actions[action]({ client, service, id, stage, prepare });
      unused.delete(key);
      return true;
    } catch (error) {
      if ((error as { statusCode?: number }).statusCode === 403) {
        return false;
      }
      throw error;
    }
  }

  it.each(TABLE)('decides %s %j', async (action, stages, expected) => {
    for (const stage of stages.length > 0 ? stages : [undefined]) {
      const allowed = [];
      for (const caller of [...EVERY_USER, 'service']) {
        if (await isAllowed(caller, action, stage)) {
          allowed.push(caller);
        }
      }

      expect({ stage, allowed: allowed.sort() }).toEqual({
        stage,
        allowed: [...new Set(expected)].sort(),
      });
    }
  });

  it('requires owners to be in `developers` only with RBAC', async () => {
    expect(await isAllowed('contractor', 'promotion.create', 'dev')).toBe(
      policy !== rbacPolicy,
    );
  });

  if (policy === rbacPolicy) {
    it('lists every permission for the RBAC pages', async () => {
      const [{ policies }] = await portal.get('permission/plugins/policies');

      expect(policies.map(({ name }: { name: string }) => name).sort()).toEqual(
        [...PERMISSIONS].sort(),
      );
    });
  }
});

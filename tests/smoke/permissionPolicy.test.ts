import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import { permissionsRegistryServiceFactory } from '@backstage/backend-defaults/permissionsRegistry';
import { coreServices, UserInfoService } from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import permissionPlugin from '@backstage/plugin-permission-backend';
import policyModule, {
  createPromotionsPolicy,
} from '@promotions/backstage-plugin-promotions-backend/permission-policy';
import {
  promotionCreatePermission,
  promotionsPermissions,
} from '@promotions/backstage-plugin-promotions-common';
import {
  actingAuth,
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';

const ROLES = {
  admins: ['group:platform'],
  releaseManagers: ['Group:default/Release'],
  auditors: ['group:default/auditors'],
  reservedEnvironments: ['production'],
};

const DOCUMENT = `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - { name: dev, targets: [{ name: dev }] }
    - { name: live, environment: production, targets: [{ name: live }] }`;

/** Each user is the only member of the group with the same name. */
const userInfo: UserInfoService = {
  async getUserInfo({ principal }) {
    const { userEntityRef } = principal as { userEntityRef: string };
    const group = userEntityRef.replace('user:', 'group:');
    return { userEntityRef, ownershipEntityRefs: [userEntityRef, group] };
  },
};

describe("the policy module, with Backstage's permission plugin", () => {
  let backend: RunningBackend;
  beforeAll(async () => {
    backend = await startBackend({
      features: [
        permissionPlugin,
        policyModule,
        actingAuth,
        permissionsServiceFactory,
        permissionsRegistryServiceFactory,
        provideService(coreServices.userInfo, userInfo),
        provideService(
          coreServices.urlReader,
          documentReader({ shop: DOCUMENT }),
        ),
      ],
      config: {
        permission: { enabled: true, promotions: ROLES },
        promotions: {
          environments: [{ name: 'production', owners: ['group:sre'] }],
        },
      },
      entities: [
        {
          ...pipelineComponent('shop', documentUrlOf('shop')),
          relations: [{ type: 'ownedBy', targetRef: 'group:default/team' }],
        },
      ],
    });
  }, 60_000);
  afterAll(() => backend.stop());

  it.each([
    ['team', { dev: true, live: false }],
    ['sre', { dev: false, live: true }],
    ['release', { dev: true, live: true }],
    ['platform', { dev: false, live: false }],
    ['visitor', { dev: false, live: false }],
  ])('lets %s promote to %j', async (user, expected) => {
    const { id } = await backend.pipeline();
    const { stages } = await backend.as(user).getBoard(id);

    expect(
      Object.fromEntries(
        stages.map(({ name, permissions }) => [name, permissions.promote]),
      ),
    ).toEqual(expected);
  });

  it('refers blocked users only to groups that can help', async () => {
    const { id } = await backend.pipeline();
    const liveFor = async (user: string) =>
      (await backend.as(user).getBoard(id)).stages[1];
    const { contacts } = await liveFor('team');

    expect(contacts).toEqual({
      promote: ['group:default/sre', 'group:default/release'],
      override: ['group:default/platform'],
    });
    for (const permission of ['promote', 'override'] as const) {
      for (const group of contacts![permission]) {
        const { permissions } = await liveFor(group.split('/')[1]);
        expect(permissions[permission]).toBe(true);
      }
    }
  });

  it('allows the permissions of other plugins', async () => {
    const permission = { type: 'basic', name: 'other.delete', attributes: {} };
    const response = await fetch(
      `${backend.baseUrl}/api/permission/authorize`,
      {
        method: 'POST',
        headers: {
          authorization: mockCredentials.user.header('user:default/visitor'),
          'content-type': 'application/json',
        },
        body: JSON.stringify({ items: [{ id: '1', permission }] }),
      },
    );

    expect(await response.json()).toEqual({
      items: [{ id: '1', result: 'ALLOW' }],
    });
  });
});

describe('createPromotionsPolicy', () => {
  const create = (promotions: object) =>
    createPromotionsPolicy({
      config: mockServices.rootConfig({
        data: { permission: { promotions } } as never,
      }),
      userInfo,
    });
  const userOf = (name: string) =>
    ({ credentials: mockCredentials.user(`user:default/${name}`) }) as never;
  const EVERYONE = 'pipeline.read stage.read gate.approve';

  it.each([
    ['visitor', ''],
    ['auditors', 'changelog.read'],
    [
      'platform',
      'gate.override policy.manage template.manage environment.manage freeze.manage',
    ],
    [
      'release',
      'pipeline.refresh freight.create freight.approve freight.reject promotion.create promotion.abort hold.manage condition.report freeze.manage',
    ],
  ])('allows %s unconditionally: %s', async (user, names) => {
    const decide = create(ROLES);
    const allowed = [];
    for (const permission of promotionsPermissions) {
      const decision = await decide({ permission }, userOf(user));
      if (decision?.result === 'ALLOW') {
        allowed.push(permission.name.replace('promotions.', ''));
      }
    }

    expect(allowed.sort()).toEqual(
      `${EVERYONE} ${names}`.trim().split(' ').sort(),
    );
  });

  it('denies unknown permissions and anonymous callers, and skips other plugins', async () => {
    const decide = create(ROLES);
    const named = (name: string) => ({
      permission: { type: 'basic' as const, name, attributes: {} },
    });
    const denied = { result: 'DENY' };

    expect(await decide(named('promotions.new'), userOf('platform'))).toEqual(
      denied,
    );
    expect(await decide({ permission: promotionCreatePermission })).toEqual(
      denied,
    );
    expect(await decide(named('other.read'), userOf('team'))).toBeUndefined();
  });

  it.each([
    { type: 'basic', attributes: { action: 'read' } },
    { type: 'resource', resourceType: 'promotions-stage', attributes: {} },
    {
      type: 'resource',
      resourceType: 'promotions-pipeline',
      attributes: { action: 'read' },
    },
  ] as const)('denies everyone an unknown permission: %j', async fields => {
    const permission = { name: 'promotions.new', ...fields };

    for (const user of ['visitor', 'release', 'platform']) {
      expect(await create(ROLES)({ permission }, userOf(user))).toEqual({
        result: 'DENY',
      });
    }
  });

  it('lets owners promote everywhere if no environment is reserved', async () => {
    const decision = await create({})(
      { permission: promotionCreatePermission },
      userOf('team'),
    );

    expect(decision).toMatchObject({
      conditions: { anyOf: [{}, { allOf: [{ rule: 'IS_ENTITY_OWNER' }] }] },
    });
  });

  it.each([
    [{ admin: [] }, /permission\.promotions.*admin/],
    [{ admins: ['platform'] }, /admins\[0\]: must be a group or user/],
  ])('rejects %j', (settings, message) => {
    expect(() => create(settings)).toThrow(message);
  });
});

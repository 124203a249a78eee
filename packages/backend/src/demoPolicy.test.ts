import { mockCredentials } from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  createPermission,
  Permission,
} from '@backstage/plugin-permission-common';
import { createConditionAuthorizer } from '@backstage/plugin-permission-node';
import {
  promotionsPipelineRules,
  promotionsStageRules,
} from '@promotions/backstage-plugin-promotions-backend';
import {
  conditionReportPermission,
  environmentManagePermission,
  freezeManagePermission,
  freightApprovePermission,
  freightCreatePermission,
  freightRejectPermission,
  gateApprovePermission,
  gateOverridePermission,
  holdManagePermission,
  pipelineReadPermission,
  pipelineRefreshPermission,
  policyManagePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { DemoPolicy } from './demoPolicy';

const guest = ['user:default/guest', 'group:default/visitors'];
const owner = ['user:default/ada', 'group:default/team-payments'];
const stranger = ['user:default/wanda', 'group:default/team-web'];
const manager = ['user:default/rita', 'group:default/release-managers'];
const sre = ['user:default/sam', 'group:default/sre'];
const platform = ['user:default/pia', 'group:default/platform-team'];

const pipeline = {
  id: 'p1',
  entityRef: 'component:default/checkout',
  owners: ['group:default/team-payments'],
};

const production = {
  name: 'production',
  owners: ['group:default/release-managers'],
};

const stages = {
  dev: { pipeline, name: 'dev', labels: {} },
  staging: { pipeline, name: 'staging', labels: {} },
  prod: { pipeline, name: 'prod', labels: {}, environment: production },
  // The environment applies regardless of the stage's name and labels.
  live: {
    pipeline,
    name: 'live',
    labels: { approval: 'required' },
    environment: production,
  },
  pay: {
    pipeline,
    name: 'pay',
    labels: {},
    environment: {
      name: 'payments',
      owners: ['group:default/release-managers'],
    },
  },
};

const inStage = createConditionAuthorizer(rulesOf(promotionsStageRules));
const inPipeline = createConditionAuthorizer(rulesOf(promotionsPipelineRules));

function rulesOf<T extends { name: string }>(rules: Record<string, T>) {
  return {
    getRuleByName: (name: string) =>
      Object.values(rules).find(rule => rule.name === name)!,
  };
}

async function decide(claims: string[] | undefined, permission: Permission) {
  return new DemoPolicy().handle(
    { permission },
    claims && {
      credentials: mockCredentials.user(claims[0]),
      info: { userEntityRef: claims[0], ownershipEntityRefs: claims },
    },
  );
}

/** Returns the stages in which the permission is granted. */
async function allowedStages(claims: string[], permission: Permission) {
  const decision = await decide(claims, permission);
  return Object.values(stages)
    .filter(stage => inStage(decision, stage))
    .map(stage => stage.name);
}

async function isAllowedInPipeline(claims: string[], permission: Permission) {
  return inPipeline(await decide(claims, permission), pipeline);
}

const everywhere = Object.keys(stages);

describe('DemoPolicy', () => {
  it('denies anonymous requests', async () => {
    expect(await decide(undefined, pipelineReadPermission)).toEqual({
      result: AuthorizeResult.DENY,
    });
  });

  it.each([guest, owner, stranger, manager, sre, platform])(
    'lets %s read all pipelines',
    async (...claims) => {
      expect(await isAllowedInPipeline(claims, pipelineReadPermission)).toBe(
        true,
      );
      expect(await allowedStages(claims, stageReadPermission)).toEqual(
        everywhere,
      );
    },
  );

  it('denies guests all writes, including those of other plugins', async () => {
    const refreshEntity = createPermission({
      name: 'catalog.entity.refresh',
      attributes: { action: 'update' },
      resourceType: 'catalog-entity',
    });

    expect(await allowedStages(guest, promotionCreatePermission)).toEqual([]);
    expect(await isAllowedInPipeline(guest, freightCreatePermission)).toBe(
      false,
    );
    expect(await decide(guest, refreshEntity)).toEqual({
      result: AuthorizeResult.DENY,
    });
    expect(await decide(owner, refreshEntity)).toEqual({
      result: AuthorizeResult.ALLOW,
    });
  });

  it('lets owners create freight and promote outside of production', async () => {
    expect(await isAllowedInPipeline(owner, freightCreatePermission)).toBe(
      true,
    );
    expect(await isAllowedInPipeline(owner, pipelineRefreshPermission)).toBe(
      true,
    );
    for (const permission of [
      promotionCreatePermission,
      promotionAbortPermission,
      holdManagePermission,
    ]) {
      expect(await allowedStages(owner, permission)).toEqual([
        'dev',
        'staging',
        'pay',
      ]);
    }
    expect(await allowedStages(owner, freightApprovePermission)).toEqual([]);
    expect(await allowedStages(owner, freightRejectPermission)).toEqual([]);
  });

  it('denies promoting components of other owners', async () => {
    expect(await isAllowedInPipeline(stranger, freightCreatePermission)).toBe(
      false,
    );
    expect(await allowedStages(stranger, promotionCreatePermission)).toEqual(
      [],
    );
  });

  it.each([
    promotionCreatePermission,
    promotionAbortPermission,
    freightApprovePermission,
    freightRejectPermission,
    holdManagePermission,
    gateApprovePermission,
  ])('grants release managers $name in all stages', async permission => {
    expect(await allowedStages(manager, permission)).toEqual(everywhere);
  });

  it.each([
    promotionCreatePermission,
    promotionAbortPermission,
    freightRejectPermission,
    holdManagePermission,
    gateOverridePermission,
    conditionReportPermission,
  ])('grants SREs $name in all stages', async permission => {
    expect(await allowedStages(sre, permission)).toEqual(everywhere);
  });

  it('denies SREs approving and clearing', async () => {
    expect(await allowedStages(sre, gateApprovePermission)).toEqual([]);
    expect(await allowedStages(sre, freightApprovePermission)).toEqual([]);
  });

  it('denies overrides to everyone else', async () => {
    for (const claims of [guest, owner, stranger, manager, platform]) {
      expect(await allowedStages(claims, gateOverridePermission)).toEqual([]);
    }
  });

  it('lets owners approve in their own pipelines', async () => {
    expect(await allowedStages(owner, gateApprovePermission)).toEqual(
      everywhere,
    );
    expect(await allowedStages(stranger, gateApprovePermission)).toEqual([]);
    expect(await allowedStages(guest, gateApprovePermission)).toEqual([]);
  });

  it('restricts freezes to release managers and SREs, and policies to the platform team', async () => {
    const allowedRoles = async (permission: Permission) => {
      const people = { guest, owner, manager, sre, platform };
      const allowed: string[] = [];
      for (const [name, claims] of Object.entries(people)) {
        const { result } = await decide(claims, permission);
        if (result === AuthorizeResult.ALLOW) {
          allowed.push(name);
        }
      }
      return allowed;
    };
    expect(await allowedRoles(freezeManagePermission)).toEqual([
      'manager',
      'sre',
    ]);
    expect(await allowedRoles(policyManagePermission)).toEqual(['platform']);
    expect(await allowedRoles(environmentManagePermission)).toEqual([
      'platform',
    ]);
    const unlisted = createPermission({
      name: 'promotions.new',
      attributes: {},
    });
    expect(await allowedRoles(unlisted)).toEqual([]);
  });

  it('lets the platform team refresh pipelines', async () => {
    expect(await isAllowedInPipeline(platform, pipelineRefreshPermission)).toBe(
      true,
    );
    expect(await isAllowedInPipeline(platform, freightCreatePermission)).toBe(
      false,
    );
  });
});

import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  isPermission,
  isReadPermission,
  isResourcePermission,
  PolicyDecision,
  ResourcePermission,
} from '@backstage/plugin-permission-common';
import {
  PermissionPolicy,
  PolicyQuery,
  PolicyQueryUser,
} from '@backstage/plugin-permission-node';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import {
  createPromotionsPipelineConditionalDecision,
  createPromotionsStageConditionalDecision,
  promotionsPipelineConditions,
  promotionsStageConditions,
} from '@promotions/backstage-plugin-promotions-backend';
import {
  conditionReportPermission,
  environmentManagePermission,
  freezeManagePermission,
  freightRejectPermission,
  gateApprovePermission,
  gateOverridePermission,
  holdManagePermission,
  pipelineRefreshPermission,
  policyManagePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';

const VISITORS = 'group:default/visitors';
const RELEASE_MANAGERS = 'group:default/release-managers';
const SRE = 'group:default/sre';
const PLATFORM = 'group:default/platform-team';

/** Granted to owners for their non-production stages. */
const OWNER_PERMISSIONS = [
  promotionCreatePermission,
  promotionAbortPermission,
  holdManagePermission,
];

/** Production operations, including break-glass overrides. */
const SRE_PERMISSIONS = [
  promotionCreatePermission,
  promotionAbortPermission,
  freightRejectPermission,
  holdManagePermission,
  gateOverridePermission,
  conditionReportPermission,
];

/** Withheld so that a release manager cannot bypass gates alone. */
const DENIED_TO_RELEASE_MANAGERS = [
  gateOverridePermission,
  conditionReportPermission,
];

/** Prefixes of the permissions granted to everyone except visitors. */
const OTHER_PLUGIN_PREFIXES = ['catalog.', 'scaffolder.'];

const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/**
 * Permission policy of the demo. All signed-in users can read; visitors can
 * only read. Owners create freight for their components and promote it to
 * non-production stages. Release managers promote to production. In the
 * payments environment, owners can request a promotion, which a policy subjects
 * to two approvals. Gates define the approvers. Everything else is denied.
 */
export class DemoPolicy implements PermissionPolicy {
  async handle(
    { permission }: PolicyQuery,
    user?: PolicyQueryUser,
  ): Promise<PolicyDecision> {
    if (!user) {
      return DENY;
    }
    if (isReadPermission(permission)) {
      return ALLOW;
    }
    const claims = user.info.ownershipEntityRefs;
    if (claims.includes(VISITORS)) {
      return DENY;
    }
    if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_STAGE)) {
      return decideStage(permission, claims);
    }
    if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_PIPELINE)) {
      return decidePipeline(permission, claims);
    }
    if (isPermission(permission, freezeManagePermission)) {
      return [SRE, RELEASE_MANAGERS].some(group => claims.includes(group))
        ? ALLOW
        : DENY;
    }
    if (
      isPermission(permission, policyManagePermission) ||
      isPermission(permission, templateManagePermission) ||
      isPermission(permission, environmentManagePermission)
    ) {
      return claims.includes(PLATFORM) ? ALLOW : DENY;
    }
    return OTHER_PLUGIN_PREFIXES.some(prefix =>
      permission.name.startsWith(prefix),
    )
      ? ALLOW
      : DENY;
  }
}

function decideStage(
  permission: ResourcePermission<typeof RESOURCE_TYPE_PROMOTIONS_STAGE>,
  claims: string[],
): PolicyDecision {
  const isOneOf = (permissions: ResourcePermission[]) =>
    permissions.some(candidate => isPermission(permission, candidate));
  if (
    claims.includes(RELEASE_MANAGERS) &&
    !isOneOf(DENIED_TO_RELEASE_MANAGERS)
  ) {
    return ALLOW;
  }
  if (claims.includes(SRE) && isOneOf(SRE_PERMISSIONS)) {
    return ALLOW;
  }
  const { isEntityOwner, isInEnvironment } = promotionsStageConditions;
  if (isPermission(permission, gateApprovePermission)) {
    return createPromotionsStageConditionalDecision(
      permission,
      isEntityOwner({ claims }),
    );
  }
  if (!isOneOf(OWNER_PERMISSIONS)) {
    return DENY;
  }
  return createPromotionsStageConditionalDecision(permission, {
    allOf: [
      isEntityOwner({ claims }),
      { not: isInEnvironment({ names: ['production'] }) },
    ],
  });
}

function decidePipeline(
  permission: ResourcePermission<typeof RESOURCE_TYPE_PROMOTIONS_PIPELINE>,
  claims: string[],
): PolicyDecision {
  if (
    isPermission(permission, pipelineRefreshPermission) &&
    claims.includes(PLATFORM)
  ) {
    return ALLOW;
  }
  if (claims.includes(RELEASE_MANAGERS)) {
    return ALLOW;
  }
  return createPromotionsPipelineConditionalDecision(
    permission,
    promotionsPipelineConditions.isEntityOwner({ claims }),
  );
}

export const demoPolicyModule = createBackendModule({
  pluginId: 'permission',
  moduleId: 'demo-policy',
  register(reg) {
    reg.registerInit({
      deps: { policy: policyExtensionPoint },
      async init({ policy }) {
        policy.setPolicy(new DemoPolicy());
      },
    });
  },
});

import {
  RootConfigService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  isPermission,
  isResourcePermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  PolicyQuery,
  PolicyQueryUser,
} from '@backstage/plugin-permission-node';
import {
  gateApprovePermission,
  pipelineReadPermission,
  promotionAbortPermission,
  promotionCreatePermission,
  promotionsPermissions,
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createPromotionsPipelineConditionalDecision,
  createPromotionsStageConditionalDecision,
  promotionsPipelineConditions,
  promotionsStageConditions,
} from '../rules';
import { listRoles } from './roles';
import { PolicySettings, readPolicySettings } from './settings';

/**
 * Creates the recommended permission policy for use in your own policy. It is
 * configured under `permission.promotions`.
 *
 * @returns a function that decides the permissions of Promotions, and resolves
 * to undefined for those of other plugins
 * @throws InputError if the configuration is invalid
 *
 * @public
 */
export function createPromotionsPolicy(options: {
  config: RootConfigService;
  userInfo: UserInfoService;
}): (
  request: PolicyQuery,
  user?: PolicyQueryUser,
) => Promise<PolicyDecision | undefined> {
  const settings = readPolicySettings(options.config);
  return async ({ permission }, user) => {
    if (!permission.name.startsWith('promotions.')) {
      return undefined;
    }
    if (!user) {
      return allowIf(false);
    }
    const info = await options.userInfo.getUserInfo(user.credentials);
    return decideForUser(permission, info.ownershipEntityRefs, settings);
  };
}

/** @param claims - the entity refs of the user and of the user's groups */
export function decideForUser(
  permission: Permission,
  claims: string[],
  settings: PolicySettings,
): PolicyDecision {
  const is = (...permissions: Permission[]) =>
    permissions.some(each => isPermission(permission, each));
  if (!is(...promotionsPermissions)) {
    return allowIf(false);
  }
  // Everyone gets the permission to approve, because an approver must also be
  // listed in the gate's `from`, or have the permission to promote.
  if (is(pipelineReadPermission, stageReadPermission, gateApprovePermission)) {
    return allowIf(true);
  }
  const members = listRoles(permission).flatMap(role => settings[role]);
  if (claims.some(claim => members.includes(claim.toLowerCase()))) {
    return allowIf(true);
  }
  if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_PIPELINE)) {
    return createPromotionsPipelineConditionalDecision(
      permission,
      promotionsPipelineConditions.isEntityOwner({ claims }),
    );
  }
  if (
    isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_STAGE) &&
    is(promotionCreatePermission, promotionAbortPermission)
  ) {
    return createPromotionsStageConditionalDecision(
      permission,
      ownedStages(claims, settings.reservedEnvironments),
    );
  }
  return allowIf(false);
}

/** Stages of the user's environments, and unreserved ones of their components. */
function ownedStages(
  claims: string[],
  reserved: string[],
): Parameters<typeof createPromotionsStageConditionalDecision>[1] {
  const { isEntityOwner, isEnvironmentOwner, isInEnvironment } =
    promotionsStageConditions;
  const exceptions =
    reserved.length > 0 ? [{ not: isInEnvironment({ names: reserved }) }] : [];
  return {
    anyOf: [
      isEnvironmentOwner({ claims }),
      { allOf: [isEntityOwner({ claims }), ...exceptions] },
    ],
  };
}

function allowIf(isAllowed: boolean): PolicyDecision {
  return { result: isAllowed ? AuthorizeResult.ALLOW : AuthorizeResult.DENY };
}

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
  changeLogReadPermission,
  environmentManagePermission,
  freezeManagePermission,
  gateApprovePermission,
  gateOverridePermission,
  pipelineReadPermission,
  policyManagePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  promotionsPermissions,
  RESOURCE_TYPE_PROMOTIONS_PIPELINE,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  stageReadPermission,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createPromotionsPipelineConditionalDecision,
  createPromotionsStageConditionalDecision,
  promotionsPipelineConditions,
  promotionsStageConditions,
} from '../rules';
import { PolicySettings, readPolicySettings } from './settings';

const ADMINISTRATION = [
  gateOverridePermission,
  policyManagePermission,
  templateManagePermission,
  environmentManagePermission,
];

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
    return decide(permission, info.ownershipEntityRefs, settings);
  };
}

function decide(
  permission: Permission,
  claims: string[],
  settings: PolicySettings,
): PolicyDecision {
  const is = (...permissions: Permission[]) =>
    permissions.some(each => isPermission(permission, each));
  const isIn = (members: string[]) =>
    claims.some(claim => members.includes(claim.toLowerCase()));
  const isAdmin = isIn(settings.admins);
  const isManager = isIn(settings.releaseManagers);

  if (!is(...promotionsPermissions)) {
    return allowIf(false);
  }
  if (is(changeLogReadPermission)) {
    return allowIf(isIn(settings.auditors));
  }
  // Each approval lists its own approvers.
  if (is(pipelineReadPermission, stageReadPermission, gateApprovePermission)) {
    return allowIf(true);
  }
  if (is(...ADMINISTRATION)) {
    return allowIf(isAdmin);
  }
  if (is(freezeManagePermission)) {
    return allowIf(isAdmin || isManager);
  }
  if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_PIPELINE)) {
    return isManager
      ? allowIf(true)
      : createPromotionsPipelineConditionalDecision(
          permission,
          promotionsPipelineConditions.isEntityOwner({ claims }),
        );
  }
  if (isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_STAGE)) {
    return !isManager && is(promotionCreatePermission, promotionAbortPermission)
      ? createPromotionsStageConditionalDecision(
          permission,
          ownedStages(claims, settings.reservedEnvironments),
        )
      : allowIf(isManager);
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

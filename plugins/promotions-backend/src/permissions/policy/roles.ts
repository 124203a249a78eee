import {
  isResourcePermission,
  Permission,
} from '@backstage/plugin-permission-common';
import {
  changeLogReadPermission,
  conditionReportPermission,
  environmentManagePermission,
  freezeManagePermission,
  freightApprovePermission,
  freightCreatePermission,
  freightRejectPermission,
  gateOverridePermission,
  holdManagePermission,
  pipelineRefreshPermission,
  policyManagePermission,
  promotionAbortPermission,
  promotionCreatePermission,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { formatList } from '@promotions/backstage-plugin-promotions-common/internal';
import { POLICY_KEY } from './settings';

/** The permissions that each role of the recommended policy has everywhere. */
const ROLES = {
  releaseManagers: [
    pipelineRefreshPermission,
    freightCreatePermission,
    promotionCreatePermission,
    promotionAbortPermission,
    freightApprovePermission,
    freightRejectPermission,
    holdManagePermission,
    conditionReportPermission,
    freezeManagePermission,
  ],
  admins: [
    gateOverridePermission,
    freezeManagePermission,
    policyManagePermission,
    templateManagePermission,
    environmentManagePermission,
  ],
  auditors: [changeLogReadPermission],
};

type Role = keyof typeof ROLES;

/** Lists the roles that have the permission. */
export function listRoles({ name }: Permission): Role[] {
  return (Object.keys(ROLES) as Role[]).filter(role =>
    ROLES[role].some(it => it.name === name),
  );
}

interface Situation {
  /** Whether no other policy can be the one that decides. */
  isCertain: boolean;
  ownersHaveIt: boolean;
  reserved: string[];
}

/** Names the configuration key that would give the user the permission. */
export function describeMissingRole(
  permission: Permission,
  userRef: string,
  { isCertain, ownersHaveIt, reserved }: Situation,
): string | undefined {
  const [role] = listRoles(permission);
  const exceptions =
    reserved.length > 0 &&
    isResourcePermission(permission, RESOURCE_TYPE_PROMOTIONS_STAGE)
      ? `, except in the reserved ${formatList(reserved)}`
      : '';
  const owners = ownersHaveIt
    ? ` A component's owners need no role${exceptions}.`
    : '';
  return (
    role &&
    `To allow it for all components${isCertain ? '' : ' under the recommended policy'}, an administrator adds \`${userRef}\`, or one of your groups, to \`${POLICY_KEY}.${role}\`.${owners}`
  );
}

import { Permission } from '@backstage/plugin-permission-common';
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
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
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

/**
 * Names the configuration key that would give the user the permission.
 *
 * @param options - `isCertain` if no other policy can be the one that decides
 */
export function describeMissingRole(
  permission: Permission,
  userRef: string,
  { isCertain }: { isCertain: boolean },
): string | undefined {
  const [role] = listRoles(permission);
  return (
    role &&
    `To allow it${isCertain ? '' : ' under the recommended policy'}, an administrator adds \`${userRef}\`, or one of your groups, to \`${POLICY_KEY}.${role}\`. That role applies to all components and stages.`
  );
}

import { BackstageServicePrincipal } from '@backstage/backend-plugin-api';
import { Permission } from '@backstage/plugin-permission-common';
import {
  environmentManagePermission,
  freezeManagePermission,
  freightApprovePermission,
  gateApprovePermission,
  gateOverridePermission,
  policyManagePermission,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';

/**
 * The permissions that bypass or change the rules. Backstage gives a token
 * without `accessRestrictions` every permission, although most such tokens were
 * created for another plugin, for example to ingest catalog entities.
 */
const EXPLICIT_ONLY: Permission[] = [
  gateOverridePermission,
  freightApprovePermission,
  freezeManagePermission,
  policyManagePermission,
  environmentManagePermission,
  templateManagePermission,
];

/** Returns how to give the token a permission that it lacks because it does not list it. */
export function findTokenRefusal(
  { subject, accessRestrictions }: BackstageServicePrincipal,
  { name }: Permission,
): string | undefined {
  const listed = accessRestrictions?.permissionNames;
  // No token can approve, so adding that permission would not help.
  if (listed && name !== gateApprovePermission.name) {
    return listed.includes(name)
      ? undefined
      : `Add it to \`permission\` in the \`accessRestrictions\` of this token, in \`backend.auth.externalAccess\`.`;
  }
  if (!EXPLICIT_ONLY.some(it => it.name === name)) {
    return undefined;
  }
  // Backstage issues the tokens of backend plugins, which have no restrictions.
  const remedy = subject.startsWith('plugin:')
    ? 'A backend plugin must call on behalf of a user, or with a static token whose entry'
    : 'A service token has it only if its entry';
  return `${remedy} in \`backend.auth.externalAccess\` lists it: \`accessRestrictions: [{ plugin: promotions, permission: [promotions.pipeline.read, promotions.stage.read, ${name}] }]\`. Also list the other permissions that the token needs.`;
}

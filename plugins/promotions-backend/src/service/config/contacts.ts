import { Config } from '@backstage/config';
import { z } from 'zod';
import { Contacts } from '../../engine/administration/rules';
import { check, groupOrUser } from '../../engine/administration/schemas';
import {
  readPolicySettings,
  usesRoles,
} from '../../permissions/policy/settings';

const members = z.array(groupOrUser).optional();

const schema = z.strictObject({ promote: members, override: members });

/**
 * Backstage evaluates a permission policy only for the caller, so the users who
 * have a permission cannot be listed. They are configured, and default to the
 * roles of the recommended policy.
 */
export function readContacts(rootConfig: Config): Contacts {
  const key = 'promotions.contacts';
  const own = check(key, schema, rootConfig.getOptional(key) ?? {});
  const roles = readPolicySettings(rootConfig);
  return {
    promote: own.promote ?? roles.releaseManagers,
    override: own.override ?? roles.admins,
    environmentOwnersPromote: !own.promote && usesRoles(rootConfig),
  };
}

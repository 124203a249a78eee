import { Config } from '@backstage/config';
import { z } from 'zod';
import { check, groupOrUser } from '../../engine/administration/schemas';

export const POLICY_KEY = 'permission.promotions';
export const RESERVED_KEY = `${POLICY_KEY}.reservedEnvironments`;

const members = z.array(groupOrUser).default([]);

const schema = z.strictObject({
  admins: members,
  releaseManagers: members,
  auditors: members,
  reservedEnvironments: z.array(z.string().min(1)).default([]),
});

export type PolicySettings = z.output<typeof schema>;

/** @throws InputError naming the invalid key */
export function readPolicySettings(config: Config): PolicySettings {
  return check(POLICY_KEY, schema, config.getOptional(POLICY_KEY) ?? {});
}

/** Whether Backstage consults a permission policy. Otherwise, it allows everything. */
export function arePermissionsEnabled(config: Config): boolean {
  return config.getOptionalBoolean('permission.enabled') ?? false;
}

/** Whether the roles of the recommended policy are in use. */
export function usesRoles(config: Config): boolean {
  return !arePermissionsEnabled(config) || config.has(POLICY_KEY);
}

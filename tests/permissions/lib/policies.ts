import { BackendFeature } from '@backstage/backend-plugin-api';
import rbacModule from '@backstage-community/plugin-rbac-backend';
import policyModule from '@promotions/backstage-plugin-promotions-backend/permission-policy';
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { readPage } from '../../docs/lib/pages';

/** Sets up a policy as the manual prints it. Files go into `directory`. */
export type PolicySetUp = (
  directory: string,
) => Promise<{ module: BackendFeature; permission: object }>;

export const recommendedPolicy: PolicySetUp = async () => {
  const [config] = readPage('docs/operations/permissions.md').blocks;
  return { module: policyModule, permission: parse(config.text).permission };
};

export const rbacPolicy: PolicySetUp = async directory => {
  const [config, csv, ...conditions] = readPage(
    'docs/integrations/rbac.md',
  ).blocks;
  const { permission } = parse(config.text);
  for (const [key, text] of [
    ['policies-csv-file', csv.text],
    ['conditionalPoliciesFile', conditions.map(it => it.text).join('\n')],
  ]) {
    permission.rbac[key] = join(directory, basename(permission.rbac[key]));
    await writeFile(permission.rbac[key], text);
  }
  // The page leaves these two to the reader, because they affect other plugins.
  permission.rbac.policyDecisionPrecedence = 'basic';
  permission.rbac.defaultPermissions.basicPermissions.push({
    permission: 'catalog.entity.read',
    action: 'read',
  });
  addMappingAccessors();
  return { module: rbacModule, permission };
};

type Mapping = string | { name: string; action: string };

/**
 * Simulates the two accessors that the RBAC backend imports from version 2 of
 * its common package, which the root `package.json` resolves to version 1.
 * Delete this function together with that resolution.
 */
function addMappingAccessors() {
  const requireInBackend = createRequire(
    require.resolve('@backstage-community/plugin-rbac-backend'),
  );
  const common = requireInBackend('@backstage-community/plugin-rbac-common');
  common.isPermissionInfo ??= (mapping: Mapping) => typeof mapping !== 'string';
  common.permissionMappingAction ??= (mapping: Mapping) =>
    typeof mapping === 'string' ? mapping : mapping.action;
}

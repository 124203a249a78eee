import {
  promotionsPipelineRules,
  promotionsStageRules,
} from '@promotions/backstage-plugin-promotions-backend';
import { promotionsPermissions } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';

const conditionalPolicySchema = z.strictObject({
  result: z.literal('CONDITIONAL'),
  roleEntityRef: z.string().startsWith('role:'),
  pluginId: z.literal('promotions'),
  resourceType: z.string(),
  permissionMapping: z.array(
    z.strictObject({ name: z.string(), action: z.string() }),
  ),
  conditions: z.strictObject({
    rule: z.string(),
    resourceType: z.string(),
    params: z.unknown(),
  }),
});

/** @throws Error if a conditional RBAC policy misuses a permission or rule */
export function checkConditionalPolicy(value: unknown) {
  const { resourceType, permissionMapping, conditions } =
    conditionalPolicySchema.parse(value);
  for (const { name, action } of permissionMapping) {
    const permission = findPermission(name, action);
    if (
      !('resourceType' in permission) ||
      permission.resourceType !== resourceType
    ) {
      throw new Error(`${name} does not apply to ${resourceType}`);
    }
  }
  const rule = [promotionsPipelineRules, promotionsStageRules]
    .flatMap(rules => Object.values(rules))
    .filter(candidate => candidate.resourceType === resourceType)
    .find(({ name }) => name === conditions.rule);
  if (!rule || conditions.resourceType !== resourceType) {
    throw new Error(`${conditions.rule} does not apply to ${resourceType}`);
  }
  (rule.paramsSchema as unknown as z.ZodType).parse(conditions.params);
}

/** @throws Error if an RBAC policy file names an unknown Promotions permission */
export function checkPolicyCsv(text: string) {
  for (const line of text.split('\n').filter(Boolean)) {
    if (!/^(g(, \S+){2}|p(, \S+){3}, (allow|deny))$/.test(line)) {
      throw new Error(`Invalid policy line: ${line}`);
    }
    const [, , name, action] = line.split(', ');
    if (name.startsWith('promotions')) {
      findPermission(name, action);
    }
  }
}

function findPermission(name: string, action: string) {
  const found = promotionsPermissions.find(
    permission =>
      permission.name === name && permission.attributes.action === action,
  );
  if (!found) {
    throw new Error(`Unknown permission ${name} with action ${action}`);
  }
  return found;
}

import {
  promotionsPipelineRules,
  promotionsStageRules,
} from '@promotions/backstage-plugin-promotions-backend';
import { promotionsPermissions } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';

/** Each permission as `<resource type> <action> <name>`. */
export const permissionKeys = promotionsPermissions.map(permission =>
  [
    permission.type === 'resource' ? permission.resourceType : 'none',
    permission.attributes.action,
    permission.name,
  ].join(' '),
);

const ruleKeys = [promotionsPipelineRules, promotionsStageRules]
  .flatMap(rules => Object.values(rules))
  .map(({ resourceType, name }) => `${resourceType} ${name}`);

const conditionalPolicy = z.object({
  pluginId: z.literal('promotions'),
  resourceType: z.string(),
  // Mappings by action alone would grant more than the examples intend.
  permissionMapping: z.array(
    z.object({ name: z.string(), action: z.string() }),
  ),
  conditions: z.object({ rule: z.string(), resourceType: z.string() }),
});

/** Checks the names in a conditional policy of the RBAC plugin. */
export function checkConditionalPolicy(value: unknown): void {
  const { resourceType, permissionMapping, conditions } =
    conditionalPolicy.parse(value);
  const unknown = [
    ...permissionMapping.map(it => `${resourceType} ${it.action} ${it.name}`),
    `${conditions.resourceType} ${conditions.rule}`,
  ].filter(key => ![...permissionKeys, ...ruleKeys].includes(key));
  if (unknown.length > 0) {
    throw new Error(`Unknown permission or rule: ${unknown.join(', ')}`);
  }
}

import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  catalogConditions,
  createCatalogConditionalDecision,
} from '@backstage/plugin-catalog-backend/alpha';
import { catalogEntityReadPermission } from '@backstage/plugin-catalog-common/alpha';
import {
  AuthorizeResult,
  isPermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import {
  createPromotionsPipelineConditionalDecision,
  createPromotionsStageConditionalDecision,
  promotionsPipelineConditions,
  promotionsStageConditions,
} from '@promotions/backstage-plugin-promotions-backend';
import {
  pipelineReadPermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';

const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/** Each user is restricted by a different permission. */
const policiesByUser: Record<
  string,
  (permission: Permission) => PolicyDecision
> = {
  'user:default/all': () => ALLOW,
  'user:default/entities': permission =>
    isPermission(permission, catalogEntityReadPermission)
      ? createCatalogConditionalDecision(
          permission,
          catalogConditions.isEntityOwner({ claims: ['group:default/shop'] }),
        )
      : ALLOW,
  'user:default/pipelines': permission =>
    isPermission(permission, pipelineReadPermission)
      ? createPromotionsPipelineConditionalDecision(
          permission,
          promotionsPipelineConditions.isEntityOwner({
            claims: ['group:default/shop'],
          }),
        )
      : ALLOW,
  'user:default/stages': permission =>
    isPermission(permission, stageReadPermission)
      ? createPromotionsStageConditionalDecision(
          permission,
          promotionsStageConditions.hasStage({ names: ['dev'] }),
        )
      : ALLOW,
  'user:default/no-stage': permission =>
    isPermission(permission, stageReadPermission) ? DENY : ALLOW,
  'user:default/no-pipeline': permission =>
    isPermission(permission, pipelineReadPermission) ? DENY : ALLOW,
};

export const policyModule = createBackendModule({
  pluginId: 'permission',
  moduleId: 'test-policy',
  register(reg) {
    reg.registerInit({
      deps: { policy: policyExtensionPoint },
      async init({ policy }) {
        policy.setPolicy({
          handle: async ({ permission }, user) =>
            policiesByUser[user?.info.userEntityRef ?? '']?.(permission) ??
            DENY,
        });
      },
    });
  },
});

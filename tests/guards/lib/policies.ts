import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import {
  AuthorizeResult,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { policyExtensionPoint } from '@backstage/plugin-permission-node/alpha';
import { freightRejectPermission } from '@promotions/backstage-plugin-promotions-common';
import { createPromotionsPolicy } from '@promotions/backstage-plugin-promotions-backend/permission-policy';
import {
  createPromotionsStageConditionalDecision,
  promotionsStageConditions,
} from '@promotions/backstage-plugin-promotions-backend';

/** The recommended policy, in which one user may reject in all but these stages. */
export function rejectsExceptIn(userRef: string, names: string[]) {
  return withException(
    userRef,
    freightRejectPermission.name,
    createPromotionsStageConditionalDecision(freightRejectPermission, {
      not: promotionsStageConditions.hasStage({ names }),
    }),
  );
}

/** The recommended policy, in which one user lacks one permission. */
export function deniesTo(userRef: string, permission: string) {
  return withException(userRef, permission, { result: AuthorizeResult.DENY });
}

function withException(
  userRef: string,
  permission: string,
  decision: PolicyDecision,
) {
  return createBackendModule({
    pluginId: 'permission',
    moduleId: 'exception',
    register(reg) {
      reg.registerInit({
        deps: {
          config: coreServices.rootConfig,
          policy: policyExtensionPoint,
          userInfo: coreServices.userInfo,
        },
        async init({ config, policy, userInfo }) {
          const decide = createPromotionsPolicy({ config, userInfo });
          policy.setPolicy({
            async handle(request, user) {
              const info =
                user && (await userInfo.getUserInfo(user.credentials));
              return info?.userEntityRef === userRef &&
                request.permission.name === permission
                ? decision
                : ((await decide(request, user)) ?? {
                    result: AuthorizeResult.ALLOW,
                  });
            },
          });
        },
      });
    },
  });
}

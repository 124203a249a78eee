import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import { permissionsRegistryServiceFactory } from '@backstage/backend-defaults/permissionsRegistry';
import {
  BackendFeature,
  coreServices,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import permissionPlugin from '@backstage/plugin-permission-backend';
import { actingAuth, provideService } from '@promotions/testkit/backend';

/**
 * Returns Backstage's permission plugin with a policy module. Sign-in is simulated.
 *
 * @param policyModule - undefined for an app without the permission plugin
 * @param users - the groups of each user
 */
export function createPermissionFeatures(
  policyModule: BackendFeature | undefined,
  users: Record<string, string[]>,
): BackendFeature[] {
  return [
    ...(policyModule ? [permissionPlugin, policyModule] : []),
    actingAuth,
    permissionsServiceFactory,
    permissionsRegistryServiceFactory,
    provideService(coreServices.userInfo, createUserInfo(users)),
  ];
}

/** Claims only direct memberships, like Backstage's default sign-in resolvers. */
function createUserInfo(users: Record<string, string[]>): UserInfoService {
  return {
    async getUserInfo({ principal }) {
      const { userEntityRef } = principal as { userEntityRef: string };
      const groups = users[userEntityRef.split('/')[1]];
      return {
        userEntityRef,
        ownershipEntityRefs: [
          userEntityRef,
          ...groups.map(group => `group:default/${group}`),
        ],
      };
    },
  };
}

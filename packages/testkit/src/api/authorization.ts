import { AuthService } from '@backstage/backend-plugin-api';
import {
  mockServices,
  ServiceFactoryTester,
} from '@backstage/backend-test-utils';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AuthorizeResult,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import {
  createAuthorizer,
  Store,
  EnvironmentCache,
  registerPermissions,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { callerOf } from './catalog';

export const ALLOW: PolicyDecision = { result: AuthorizeResult.ALLOW };
export const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/** Stands in for the policy of the permission backend. */
export type Policy = (permission: Permission, user?: string) => PolicyDecision;

export interface AuthorizationState {
  policy: Policy;
  /** The permission names of each conditional request, oldest first. */
  questions: string[][];
  /** Maps a user to the groups in the user's ownership claims. */
  groups: Map<string, string[]>;
}

/** The real authorizer and permission rules, deciding by `state.policy`. */
export async function createTestAuthorizer(
  state: AuthorizationState,
  services: {
    store: Store;
    catalog: CatalogService;
    auth: AuthService;
    environments: EnvironmentCache['current'];
  },
) {
  const permissionsRegistry = await ServiceFactoryTester.from(
    mockServices.permissionsRegistry.factory(),
    { dependencies: [mockServices.httpRouter.mock().factory] },
  ).getSubject('promotions');
  registerPermissions({ ...services, permissionsRegistry });

  return createAuthorizer({
    ...services,
    config: mockServices.rootConfig({
      data: { permission: { enabled: true } },
    }),
    permissionsRegistry,
    userInfo: {
      getUserInfo: async credentials => {
        const user = callerOf({ credentials }) ?? '';
        return {
          userEntityRef: user,
          ownershipEntityRefs: [user, ...(state.groups.get(user) ?? [])],
        };
      },
    },
    permissions: mockServices.permissions.mock({
      authorize: async (requests, options) =>
        requests.map(({ permission }) => {
          const { result } = state.policy(permission, callerOf(options));
          return {
            result:
              result === AuthorizeResult.ALLOW ? result : AuthorizeResult.DENY,
          };
        }),
      authorizeConditional: async (queries, options) => {
        state.questions.push(queries.map(({ permission }) => permission.name));
        return queries.map(({ permission }) =>
          state.policy(permission, callerOf(options)),
        );
      },
    }),
  });
}

import {
  AuthService,
  BackstageCredentials,
  PermissionsService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';
import {
  AuthorizeResult,
  isReadPermission,
  Permission,
  PolicyDecision,
} from '@backstage/plugin-permission-common';
import { retryOnLostConnection } from '../lib/lostConnections';
import { actorOf } from './actorOf';
import { CallerSources } from './CallerSources';
import { MCP_IS_READ_ONLY, MCP_SERVICE } from './mcp';
import { decideForUser } from './policy/policy';
import { describeMissingRole } from './policy/roles';
import {
  arePermissionsEnabled,
  PolicySettings,
  readPolicySettings,
  usesRoles,
} from './policy/settings';
import { findTokenRefusal } from './serviceTokens';

export interface PermissionSourceOptions {
  auth: Pick<AuthService, 'isPrincipal'>;
  config: Config;
  permissions: PermissionsService;
  userInfo: UserInfoService;
  /** Whether service tokens may write through MCP. Defaults to false. */
  allowMcpServiceWrites?: boolean;
}

type Decisions = Pick<CallerSources, 'decide' | 'allows'>;

/** Decides the permissions of one caller. */
type PermissionSource = Decisions & Pick<CallerSources, 'explainDenial'>;

const DENY: PolicyDecision = { result: AuthorizeResult.DENY };

/**
 * Selects who decides for a caller. The portal's policy decides for users. If
 * permissions are off, Backstage would allow them everything, so the recommended
 * policy decides instead. A service has the permissions of its token.
 */
export function createPermissionSources(
  options: PermissionSourceOptions,
): (credentials: BackstageCredentials) => PermissionSource {
  const { auth, config, permissions, userInfo } = options;
  const isEnabled = arePermissionsEnabled(config);
  const hasRoles = usesRoles(config);
  const settings = readPolicySettings(config);

  return credentials => {
    const { ref } = actorOf(credentials);
    const portal = queryPortal(permissions, credentials);
    if (auth.isPrincipal(credentials, 'service')) {
      const isReadOnly = ref === MCP_SERVICE && !options.allowMcpServiceWrites;
      return withRefusals(portal, permission =>
        isReadOnly && !isReadPermission(permission)
          ? MCP_IS_READ_ONLY
          : findTokenRefusal(credentials.principal, permission),
      );
    }
    return {
      ...(isEnabled ? portal : applyRoles(settings, userInfo, credentials)),
      explainDenial: permission =>
        hasRoles
          ? describeMissingRole(permission, ref, {
              isCertain: !isEnabled,
              ownersHaveIt:
                decideForUser(permission, [ref], settings).result ===
                AuthorizeResult.CONDITIONAL,
              reserved: settings.reservedEnvironments,
            })
          : undefined,
    };
  };
}

function queryPortal(
  permissions: PermissionsService,
  credentials: BackstageCredentials,
): Decisions {
  return {
    decide: needed =>
      retryOnLostConnection(() =>
        permissions.authorizeConditional(
          needed.map(permission => ({ permission })),
          { credentials },
        ),
      ),
    allows: async permission => {
      const [{ result }] = await retryOnLostConnection(() =>
        permissions.authorize([{ permission }], { credentials }),
      );
      return result === AuthorizeResult.ALLOW;
    },
  };
}

function applyRoles(
  settings: PolicySettings,
  userInfo: UserInfoService,
  credentials: BackstageCredentials,
): Decisions {
  const decide = async (needed: Permission[]) => {
    const { ownershipEntityRefs: claims } = await retryOnLostConnection(() =>
      userInfo.getUserInfo(credentials),
    );
    return needed.map(permission =>
      decideForUser(permission, claims, settings),
    );
  };
  return {
    decide,
    allows: async permission => {
      const [{ result }] = await decide([permission]);
      return result === AuthorizeResult.ALLOW;
    },
  };
}

/** Denies the permissions for which `findRefusal` returns a reason. */
function withRefusals(
  { decide, allows }: Decisions,
  findRefusal: (permission: Permission) => string | undefined,
): PermissionSource {
  return {
    decide: async needed =>
      (await decide(needed)).map((decision, index) =>
        findRefusal(needed[index]) ? DENY : decision,
      ),
    allows: async permission => !findRefusal(permission) && allows(permission),
    explainDenial: findRefusal,
  };
}

import type { Node } from '@babel/types';
import { APP_CONFIG } from '../generate/appConfig';
import { App } from './App';
import { formatAdd, isInBackend } from './backend';
import {
  locateKey,
  readAppConfig,
  readDeployedConfigs,
  Roles,
  writeRoles,
} from './configuration';
import { BACKEND } from './packages';
import { indented } from './report';
import { only, Source, splice } from './Source';
import { Workspace } from './Workspace';

const PERMISSION_PLUGIN = '@backstage/plugin-permission-backend';
const ALLOW_ALL = `${PERMISSION_PLUGIN}-module-allow-all-policy`;
const POLICY_MODULE = `${BACKEND}/permission-policy`;

const EXTEND_POLICY =
  'Call createPromotionsPolicy from it, as "With your own policy" in docs/reference/access.md shows.';

/** The RBAC plugins, each with the key that lists the plugins whose permissions it offers. */
const RBAC_PLUGINS = {
  '@backstage-community/plugin-rbac-backend':
    'permission.rbac.pluginsWithPermission',
  '@spotify/backstage-plugin-rbac-backend': 'permission.permissionedPlugins',
};

/**
 * Protects Promotions without changing what users can do in other plugins. A
 * backend has one policy, so only the allow-all policy is replaced.
 *
 * @param roles - absent to keep the policy and the roles that the app has
 */
export function setUpPermissions(app: App, backend: Workspace, roles?: Roles) {
  const has = (name: string) => isInBackend(app, backend, name);
  const rbac = Object.entries(RBAC_PLUGINS).find(([name]) => has(name));
  // An app with permissions enabled cannot run without the permission plugin. If it is
  // not found here, assume that a package outside this repository adds it.
  const hasPlugin =
    has(PERMISSION_PLUGIN) ||
    readDeployedConfigs(app).some(
      ({ config }) => config.permission?.enabled === true,
    );
  const disabling = listDisabling(app);
  const usesRoles = !rbac || disabling.length > 0;
  if (rbac) {
    const unsaved = usesRoles ? undefined : roles;
    app.manualSteps.push(describeRbac(rbac[1], unsaved), ...disabling);
  } else if (
    !hasPlugin ||
    has(POLICY_MODULE) ||
    (roles && replaceAllowAll(app, backend))
  ) {
    app.manualSteps.push(...listGuestStep(app));
  } else if (has(ALLOW_ALL)) {
    app.manualSteps.push(describeAllowAll(backend));
  } else {
    app.manualSteps.push(
      `Your permission policy was not changed, so it also decides who can promote. ${EXTEND_POLICY}`,
      ...disabling,
    );
  }
  // With permissions off, Promotions applies its recommended policy. The configuration
  // then needs the roles even if none were given, as in an upgrade.
  if (usesRoles && (roles || disabling.length > 0)) {
    writeRoles(app, roles ?? {});
  }
}

/** Replaces it only if the backend always adds it. Otherwise, production may have another policy. */
function replaceAllowAll(app: App, backend: Workspace): boolean {
  const importer = only(backend.findImporters(ALLOW_ALL));
  if (!importer || !backend.sources.includes(importer)) {
    return false;
  }
  // The file may already have the lines that add Promotions.
  const source = new Source(importer.file, app.read(importer.file));
  const literal = only(source.findImports(ALLOW_ALL));
  if (!literal || isConditional(source, literal)) {
    return false;
  }
  const at = literal.start! + 1;
  app.write(
    source.file,
    splice(source.text, at, POLICY_MODULE, ALLOW_ALL.length),
  );
  return true;
}

function isConditional(source: Source, node: Node): boolean {
  const parent = source.parentOf(node);
  return (
    parent !== undefined &&
    (/^(If|Switch|Conditional|Logical)/.test(parent.type) ||
      isConditional(source, parent))
  );
}

function describeRbac(key: string, roles: Roles = {}): string {
  const unused =
    Object.keys(roles).length > 0
      ? ' The roles that you passed are only for the recommended policy, and were not saved.'
      : '';
  return `Your RBAC plugin decides who can use Promotions. Add \`promotions\` to ${key}, and grant its permissions as in docs/integrations/rbac.md.${unused}`;
}

function describeAllowAll(backend: Workspace): string {
  const files = backend.findImporters(ALLOW_ALL).map(({ file }) => file);
  return [
    `If permissions are on, the allow-all policy lets every user do everything in Promotions. Remove ${ALLOW_ALL} from ${
      files.join(' and ') || backend.file
    }, and add this in its place:`,
    indented(formatAdd(POLICY_MODULE)),
    `If production has a policy of your own, keep that one. ${EXTEND_POLICY}`,
  ].join('\n');
}

/** Names the files that may turn permissions off. The second one inherits from the first. */
function listDisabling(app: App): string[] {
  return readDeployedConfigs(app)
    .filter(
      ({ file, config }) =>
        (config.permission?.enabled ?? file !== APP_CONFIG) !== true,
    )
    .map(
      ({ file }) =>
        `Make sure that permission.enabled is true in ${locateKey(
          app,
          ['permission'],
          file,
        )}. Otherwise, Promotions applies its recommended policy instead of yours.`,
    );
}

function listGuestStep(app: App): string[] {
  const guest = readAppConfig(app).auth?.providers?.guest;
  return guest && !guest.userEntityRef
    ? [
        `To promote as the guest, set auth.providers.guest.userEntityRef in ${locateKey(
          app,
          ['auth', 'providers', 'guest'],
        )} to a user who owns the component, such as user:default/guest.`,
      ]
    : [];
}

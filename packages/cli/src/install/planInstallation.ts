import { APP_CONFIG } from '../generate/appConfig';
import { App, UnsupportedAppError } from './App';
import { addToBackend, isInBackend } from './backend';
import { addOwnSection, readAppConfig, Roles } from './configuration';
import { checkDatabase } from './database';
import { addToFrontend } from './frontend';
import { updateImages } from './image';
import {
  addCommandLine,
  addDependencies,
  checkApp,
  keepOwnDependencies,
} from './manifests';
import { BACKEND, PackageSet, selectModules } from './packages';
import { setUpPermissions } from './permissions';
import { hasOtherSource, vendorPackages } from './vendor';
import { Workspace } from './Workspace';

interface Choices {
  modules?: string[];
  roles: Roles;
  policy: boolean;
  vendor: boolean;
}

/**
 * Records the edits and the manual steps in `app`. Each part either makes an edit
 * that it is sure of, or leaves the file alone and adds a step.
 *
 * @throws UnsupportedAppError if nothing can be installed
 */
export function planInstallation(
  app: App,
  release: PackageSet,
  { modules, roles, policy, vendor }: Choices,
): { isUpgrade: boolean } {
  checkApp(app);
  const backend = requireWorkspace(app, 'backend');
  const frontend = requireWorkspace(app, 'frontend');
  // An upgrade keeps the modules and the policy that were chosen before.
  const isUpgrade = isInBackend(app, backend, BACKEND);
  const backendPackages = [
    release.backend,
    ...selectModules(release, modules ?? (isUpgrade ? [] : undefined)),
  ];

  checkDatabase(app, isUpgrade);
  checkVersion(app, backend, release);
  const vendorFolder =
    vendor && !hasOtherSource(app, backend)
      ? vendorPackages(app, release)
      : undefined;
  keepOwnDependencies(app, release);
  addDependencies(app, backend, release, backendPackages);
  addDependencies(app, frontend, release, [release.frontend]);
  for (const other of backend.listOthersWithRole('backend')) {
    addDependencies(app, other, release, []);
  }
  addCommandLine(app, release);
  const insertions = [
    ...addToBackend(app, backend, backendPackages),
    ...addToFrontend(app, frontend),
  ];
  for (const source of new Set(insertions.map(it => it.source))) {
    app.write(source.file, source.apply(insertions));
  }
  for (const { folder } of frontend.listOthersWithRole('frontend')) {
    app.manualSteps.push(
      `${folder} is another frontend, and was not changed. If you deploy it, add Promotions to it as "Install by hand" in docs/operations/install-options.md describes.`,
    );
  }
  if (policy) {
    const mayEdit = !isUpgrade || Object.keys(roles).length > 0;
    setUpPermissions(app, backend, mayEdit ? roles : undefined);
  }
  addOwnSection(app);
  updateImages(app, { backend, frontend }, vendorFolder);
  if (app.changes().some(({ file }) => file === APP_CONFIG)) {
    const hasRoles = readAppConfig(app).permission?.promotions !== undefined;
    const keys = hasRoles
      ? '`promotions` and `permission.promotions`'
      : '`promotions`';
    app.manualSteps.push(
      `If production does not load ${APP_CONFIG}, as with many Helm charts, copy ${keys} from it into the configuration that it loads.`,
    );
  }
  return { isUpgrade };
}

function checkVersion(app: App, backend: Workspace, release: PackageSet): void {
  const installed = backend.manifest.dependencies?.[BACKEND];
  const { version } = release.backend;
  if (installed && installed !== `^${version}`) {
    app.manualSteps.push(
      `Version ${version} can migrate the database when it starts. Before you deploy it, back up the database, and follow docs/operations/upgrading.md.`,
    );
  }
}

function requireWorkspace(app: App, role: 'frontend' | 'backend'): Workspace {
  const workspace = Workspace.find(app, role);
  if (!workspace) {
    throw new UnsupportedAppError(
      `The app does not have exactly one workspace with the role \`${role}\`. See "Install by hand" in docs/operations/install-options.md.`,
    );
  }
  return workspace;
}

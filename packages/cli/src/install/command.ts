import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { CliError, ExitCode } from '../exitCodes';
import { nextSteps, numbered } from '../generate/nextSteps';
import { Io, print, sanitize } from '../io';
import { parseMembers } from '../members';
import { App, UnknownAppError } from './App';
import { addPolicy, addToBackend, isInBackend } from './backend';
import {
  configurePolicy,
  includeOwnConfig,
  Roles,
  ROLES,
} from './configuration';
import { updateDockerfiles } from './dockerfile';
import { addToFrontend } from './frontend';
import {
  addCommandLine,
  addDependencies,
  checkApp,
  vendorPackages,
} from './manifests';
import { BACKEND, readRelease, selectModules } from './packages';
import { allManualSteps, describeChanges } from './report';

/** Modules and the members of each role are comma-separated. */
interface InstallOptions extends Partial<Record<keyof Roles, string>> {
  modules?: string;
  policy: boolean;
  vendor: boolean;
  skipInstall?: boolean;
  dryRun?: boolean;
}

const FIRST_PIPELINE =
  'Write the first pipeline, from a checkout of your GitOps repository:\n  yarn promotions init <component> <checkout>';

export async function run(
  [folder]: [string],
  options: InstallOptions,
  io: Io,
): Promise<number> {
  const roles = rolesOf(options);
  const release = readRelease(resolve(io.cwd, folder));
  const app = new App(io.cwd);
  // An upgrade keeps the modules and the policy that were chosen before.
  const isUpgrade = isInBackend(app, BACKEND);
  const modules = options.modules?.split(',').map(name => name.trim());
  const backendPackages = [
    release.backend,
    ...selectModules(release, modules ?? (isUpgrade ? [] : undefined)),
  ];
  const hasRoles = Object.keys(roles).length > 0;

  try {
    checkApp(app);
    if (options.vendor) {
      vendorPackages(app, release);
    }
    addDependencies(app, release, backendPackages);
    addCommandLine(app, release);
    addToBackend(app, backendPackages);
    addToFrontend(app);
    const wantsPolicy = options.policy && (!isUpgrade || hasRoles);
    if (wantsPolicy && (addPolicy(app) || hasRoles)) {
      configurePolicy(app, roles);
    }
    includeOwnConfig(app);
    updateDockerfiles(app, options.vendor);
  } catch (error) {
    if (!(error instanceof UnknownAppError)) {
      throw error;
    }
    const steps = numbered(allManualSteps(backendPackages)).join('\n');
    throw new CliError(
      'failed',
      `Nothing was changed. ${error.message}\n\nTo install by hand:\n${steps}`,
    );
  }

  const changes = app.changes();
  describeChanges(changes).forEach(line => print(io.stdout, line));
  if (!options.dryRun) {
    app.save();
  }
  const runsYarn = !options.dryRun && !options.skipInstall;
  const hasFailed = runsYarn && !(await yarnInstall(io));
  const steps = [
    ...app.manualSteps,
    ...(runsYarn && !hasFailed ? [] : ['Run `yarn install`.']),
    isUpgrade ? 'Restart the app.' : FIRST_PIPELINE,
  ];
  print(io.stdout, summary(changes.length, options, hasFailed));
  print(io.stdout, ['', ...nextSteps(steps)].join('\n'));
  return hasFailed ? ExitCode.failed : ExitCode.ok;
}

function summary(count: number, options: InstallOptions, hasFailed: boolean) {
  const files = `${count} file${count === 1 ? '' : 's'}`;
  if (options.dryRun) {
    return `Dry run: ${files} would change.`;
  }
  const result = count > 0 ? `Changed ${files}.` : 'No files need to change.';
  return hasFailed ? `${result} Yarn failed: fix the error above.` : result;
}

function rolesOf(options: InstallOptions): Roles {
  const roles: Roles = {};
  for (const role of ROLES.filter(name => options[name] !== undefined)) {
    if (!options.policy) {
      throw new CliError('usage', 'Roles need the policy. Remove --no-policy.');
    }
    roles[role] = parseMembers(options[role]!);
  }
  return roles;
}

/** Resolves to whether Yarn succeeded. */
async function yarnInstall(io: Io): Promise<boolean> {
  const log = (text: unknown) => io.stderr.write(sanitize(String(text)));
  // In CI, Yarn would otherwise refuse to change the lockfile.
  const yarn = spawn('yarn', ['install', '--no-immutable'], {
    cwd: io.cwd,
    env: io.env,
    signal: io.signal,
    stdio: ['ignore', 'pipe', 'pipe'],
    shell: process.platform === 'win32',
  });
  yarn.stdout.on('data', log);
  yarn.stderr.on('data', log);
  try {
    const [code] = await once(yarn, 'close');
    return code === 0;
  } catch (error) {
    if (io.signal.aborted) {
      throw new CliError('interrupted', 'Interrupted. Run `yarn install`.');
    }
    log(`Cannot run Yarn: ${(error as Error).message}\n`);
    return false;
  }
}

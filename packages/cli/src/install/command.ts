import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { CliError, ExitCode } from '../exitCodes';
import { nextSteps } from '../generate/nextSteps';
import { Io, print, sanitize } from '../io';
import { parseMembers } from '../members';
import { App, UnsupportedAppError } from './App';
import { Roles, ROLES } from './configuration';
import { usesYarn1 } from './lockfile';
import { readRelease } from './packages';
import { planInstallation } from './planInstallation';
import { describeChanges } from './report';
import { findVendorFolder, VENDOR } from './vendor';

/** Modules and the members of each role are comma-separated. */
interface InstallOptions extends Partial<Record<keyof Roles, string>> {
  modules?: string;
  policy: boolean;
  vendor: boolean;
  skipInstall?: boolean;
  dryRun?: boolean;
}

const FIRST_PIPELINE =
  'Show what Argo CD runs, as docs/guides/argo-cd-boards.md describes. Or write the first pipeline, from a checkout of your GitOps repository:\n  yarn promotions init <component> <checkout>';

export async function run(
  [folder]: string[],
  options: InstallOptions,
  io: Io,
): Promise<number> {
  const roles = rolesOf(options);
  const app = new App(io.cwd);
  let isUpgrade: boolean;
  try {
    const release = readRelease(findRelease(app, folder));
    ({ isUpgrade } = planInstallation(app, release, {
      ...options,
      roles,
      modules: options.modules?.split(',').map(name => name.trim()),
    }));
  } catch (error) {
    throw error instanceof UnsupportedAppError
      ? new CliError('failed', `Nothing was changed. ${error.message}`)
      : error;
  }

  const changes = app.changes();
  describeChanges(changes).forEach(line => print(io.stdout, line));
  if (!options.dryRun) {
    app.save();
  }
  const runsYarn = !options.dryRun && !options.skipInstall;
  const hasFailed = runsYarn && !(await yarnInstall(app, io));
  const steps = [
    ...(runsYarn && !hasFailed ? [] : ['Run `yarn install`.']),
    ...app.manualSteps,
    isUpgrade ? 'Restart the app.' : FIRST_PIPELINE,
  ];
  print(io.stdout, summary(changes.length, options, hasFailed));
  print(io.stdout, ['', ...nextSteps(steps)].join('\n'));
  return hasFailed ? ExitCode.failed : ExitCode.ok;
}

/** Without a folder, and for `vendor/promotions`, returns the app's own copy of the files. */
function findRelease(app: App, folder = VENDOR): string {
  const given = resolve(app.root, folder);
  return folder === VENDOR && !existsSync(given)
    ? resolve(app.root, findVendorFolder(app))
    : given;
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
async function yarnInstall(app: App, io: Io): Promise<boolean> {
  const log = (text: unknown) => io.stderr.write(sanitize(String(text)));
  // In CI, Yarn would otherwise refuse to change the lockfile.
  const mutable = usesYarn1(app) ? [] : ['--no-immutable'];
  const yarn = spawn('yarn', ['install', ...mutable], {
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

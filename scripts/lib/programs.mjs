import { spawnSync } from 'node:child_process';
import { accessSync, constants, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { cacheDir } from './root.mjs';
import { isDone, markDone } from './stamps.mjs';

const KUBERNETES = 'kubernetes-server=1.34.3';

/**
 * The programs that test stages need, each with the conda-forge or Debian
 * package that has it. `names` are alternative commands or paths.
 */
const PROGRAMS = {
  actionlint: { conda: 'actionlint=1.7.12' },
  argocd: { conda: 'argocd-cli=3.4.3' },
  cosign: { conda: 'cosign=3.0.4' },
  crane: { conda: 'crane=0.21.6' },
  etcd: { conda: 'etcd=3.4.16' },
  gitea: { conda: 'gitea=1.25.5' },
  helm: { conda: 'kubernetes-helm=4.2.0' },
  kustomize: { conda: 'kustomize=5.8.1' },
  prometheus: { conda: 'prometheus=2.34.0' },
  'kube-apiserver': { conda: KUBERNETES },
  'kube-controller-manager': { conda: KUBERNETES },
  'redis-server': { conda: 'redis-server=8.8.0' },
  chromium: {
    debian: 'chromium fonts-inter fonts-roboto fonts-jetbrains-mono',
    names: [
      process.env.CHROMIUM_PATH,
      'chromium',
      'chromium-browser',
      'google-chrome',
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    ],
  },
  curl: { debian: 'curl' },
  'docker-registry': { debian: 'docker-registry' },
  git: { debian: 'git' },
  gpg: { debian: 'gnupg' },
  ip: { debian: 'iproute2' },
  openssl: { debian: 'openssl' },
  pgbouncer: {
    debian: 'pgbouncer',
    names: ['pgbouncer', '/usr/sbin/pgbouncer'],
  },
  'ssh-keygen': { debian: 'openssh-client' },
  tinyproxy: { debian: 'tinyproxy-bin' },
  unshare: { debian: 'util-linux' },
};

const INSTALL_MICROMAMBA = 'bash <(curl -L https://micro.mamba.pm/install.sh)';

/** The path of an executable program, or undefined. */
export function findProgram(name) {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return (PROGRAMS[name]?.names ?? [name])
    .filter(Boolean)
    .flatMap(command => folders.map(folder => resolve(folder, command)))
    .find(isExecutable);
}

/**
 * Puts the programs on the PATH. Installs the pinned conda-forge packages into
 * `folder` if micromamba is there, and Debian packages only as root in CI.
 *
 * @throws Error with the command that installs what is still missing
 */
export function ensurePrograms(names, folder = join(cacheDir, 'programs')) {
  const missing = source =>
    names.filter(name => PROGRAMS[name][source] && !findProgram(name));

  if (process.env.CI && isRoot() && findProgram('apt-get')) {
    if (missing('debian').length > 0) {
      run('sh', ['-c', aptCommand(missing('debian'))]);
    }
  }
  if (names.some(name => PROGRAMS[name].conda) && findProgram('micromamba')) {
    installFromCondaForge(folder);
    process.env.PATH = [join(folder, 'bin'), process.env.PATH].join(delimiter);
  }

  const [debian, conda] = [missing('debian'), missing('conda')];
  if (debian.length + conda.length > 0) {
    const commands = [
      ...(debian.length > 0 ? [aptCommand(debian)] : []),
      ...(conda.length > 0 ? [INSTALL_MICROMAMBA] : []),
    ];
    throw new Error(
      [
        `Missing programs: ${[...debian, ...conda].join(', ')}.`,
        'Put them on the PATH. On Debian, run this and try again:',
        `\n  ${commands.join(' && ')}\n`,
        ...(conda.length > 0
          ? [`With micromamba, the tests install ${conda.join(', ')}.`]
          : []),
      ].join('\n'),
    );
  }
}

function installFromCondaForge(folder) {
  const packages = [
    ...new Set(Object.values(PROGRAMS).flatMap(({ conda }) => conda ?? [])),
  ];
  const stamp = join(folder, 'packages');
  if (isDone(stamp, packages.join())) {
    return;
  }
  console.log(`Installing ${packages.join(', ')} ...`);
  rmSync(folder, { recursive: true, force: true });
  run('micromamba', [
    'create',
    '--yes',
    '--quiet',
    '--prefix',
    folder,
    '--override-channels',
    '--channel',
    'conda-forge',
    ...packages,
  ]);
  markDone(stamp, packages.join());
}

function aptCommand(names) {
  const apt = isRoot() ? 'apt-get' : 'sudo apt-get';
  const packages = names.map(name => PROGRAMS[name].debian).join(' ');
  return `${apt} update && ${apt} install --yes --no-install-recommends ${packages}`;
}

function run(command, args) {
  const { status } = spawnSync(command, args, {
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  if (status !== 0) {
    throw new Error(`This command failed: ${[command, ...args].join(' ')}`);
  }
}

function isRoot() {
  return process.getuid?.() === 0;
}

function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

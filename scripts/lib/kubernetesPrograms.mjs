import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { cacheDir } from './root.mjs';

const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-controller-manager'];
const PACKAGES = ['etcd', 'kubernetes-server=1.34'];

const runs = program => spawnSync(program, ['--version']).status === 0;

/** Puts the control plane that tests start on the PATH, if it is not there. */
export function ensureKubernetesPrograms() {
  const folder = join(cacheDir, 'kubernetes');
  process.env.PATH += `${delimiter}${join(folder, 'bin')}`;
  if (PROGRAMS.every(runs)) {
    return;
  }
  const { status } = spawnSync(
    'micromamba',
    [
      ...['create', '--yes', '--quiet', '--prefix', folder],
      ...['--override-channels', '--channel', 'conda-forge', ...PACKAGES],
    ],
    { stdio: 'inherit' },
  );
  if (status !== 0) {
    const names = PROGRAMS.join(', ');
    console.error(
      `The tests of the Kubernetes module need ${names}. Put them on the PATH, or install micromamba, which then fetches them.`,
    );
  }
}

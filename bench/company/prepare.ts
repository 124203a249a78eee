import fs from 'node:fs';
import path from 'node:path';
import { Mode } from './recipe';
import { heading, row } from './report';
import { seed } from './seed';

const ROOT = path.join(__dirname, '../..');
const SNAPSHOTS = path.join(ROOT, 'node_modules/.cache/promotions/company');

export async function installPrograms(mode: Mode): Promise<void> {
  const { PATH } = process.env;
  const { ensurePrograms } = await import(
    path.join(ROOT, 'scripts/lib/programs.mjs')
  );
  const cluster =
    mode === 'watched' ? ['etcd', 'kube-apiserver', 'openssl'] : [];
  ensurePrograms(['docker-registry', ...cluster]);
  // The installed packages bring their own git, which must not be the one that is measured.
  process.env.PATH = [PATH, process.env.PATH].join(path.delimiter);
}

/** Returns the folder of a seeded company, and seeds it if there is none. */
export async function snapshotOf(
  size: number,
  mode: Mode,
  folder = SNAPSHOTS,
): Promise<string> {
  const snapshot = path.resolve(folder, `${mode}-${size}`);
  if (!fs.existsSync(snapshot)) {
    heading(`Seeding ${snapshot}`);
    const start = process.uptime();
    await seed(size, mode, snapshot);
    row('Time to seed', process.uptime() - start, 's');
  }
  return snapshot;
}

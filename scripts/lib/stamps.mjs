import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { cacheDir, root } from './root.mjs';

/**
 * Hashes the names and contents of files and directories. Missing paths are
 * ignored.
 */
export function hashOf(paths, { ignore = () => false } = {}) {
  const hash = createHash('sha256').update(process.version);
  const add = path => {
    if (!existsSync(path) || ignore(path)) {
      return;
    }
    if (statSync(path).isDirectory()) {
      readdirSync(path)
        .sort()
        .forEach(name => add(join(path, name)));
    } else {
      hash.update(`\0${relative(root, path)}\0`).update(readFileSync(path));
    }
  };
  paths.forEach(add);
  return hash.digest('hex');
}

const MANUAL = /^(docs\/|mkdocs\.yml$)|\.md$/;

/** A short hash of all files in a checkout that git does not ignore, except the manual. */
export function hashSources(folder = root) {
  const files = execFileSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    { cwd: folder, encoding: 'utf8', maxBuffer: Infinity },
  )
    .split('\0')
    .filter(path => path && !MANUAL.test(path))
    .sort();
  return hashOf(files.map(path => join(folder, path))).slice(0, 12);
}

const file = name => resolve(cacheDir, `${name}.stamp`);

/** Whether `name` last completed with this hash. */
export function isDone(name, hash) {
  return existsSync(file(name)) && readFileSync(file(name), 'utf8') === hash;
}

export function markDone(name, hash) {
  mkdirSync(cacheDir, { recursive: true });
  writeFileSync(file(name), hash);
}

export function markUndone(name) {
  rmSync(file(name), { force: true });
}

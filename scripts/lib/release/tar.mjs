import { execFileSync } from 'node:child_process';
import { basename, dirname, join } from 'node:path';

/** @returns the directory that contains the package's files */
export function unpack(file, folder) {
  execFileSync('tar', ['-xzf', file, '-C', folder]);
  return join(folder, 'package');
}

/** @param content - a directory returned by {@link unpack} */
export function pack(content, file) {
  execFileSync('tar', [
    '-czf',
    file,
    '-C',
    dirname(content),
    basename(content),
  ]);
}

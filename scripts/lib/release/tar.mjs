import { execFileSync } from 'node:child_process';
import { basename, dirname, join } from 'node:path';

/** @returns the directory that contains the package's files */
export function unpack(file, folder) {
  execFileSync('tar', ['-xzf', file, '-C', folder]);
  return join(folder, 'package');
}

/** @param content - the directory, which is also the top level of the archive */
export function pack(content, file) {
  execFileSync('tar', [
    '-czf',
    file,
    '-C',
    dirname(content),
    basename(content),
  ]);
}

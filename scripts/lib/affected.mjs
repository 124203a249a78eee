import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const MODULE = /^(bench|demo|packages|plugins|tests)\/.*\.tsx?$/;
/** Loaded by name rather than imported, so that Jest cannot follow them. */
const NOT_IMPORTED = /setupTests\.ts$|\.d\.ts$|^tests\/vectors\//;

const git = (cwd, ...args) =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' })
    .split('\0')
    .filter(Boolean);

/** Files that differ from where HEAD branched off `base`, including untracked ones. */
export function changedFiles(cwd, base) {
  return [
    ...git(
      cwd,
      'diff',
      '-z',
      '--name-only',
      '--no-renames',
      '--merge-base',
      base,
    ),
    ...git(cwd, 'ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

/**
 * The stages of `npm test` that the files can affect, each with additional
 * arguments. A file whose effect is unknown selects everything.
 *
 * @returns {Record<string, string[]>}
 */
export function affectedStages(cwd, files) {
  const stages = {};
  const related = new Set();
  for (const file of files) {
    if (file.startsWith('scripts/')) {
      stages.scripts = [];
      testsMentioning(cwd, /\bscripts\b/).forEach(test => related.add(test));
    } else if (file.endsWith('.md')) {
      testsMentioning(cwd, /\.md\b/).forEach(test => related.add(test));
    } else if (
      MODULE.test(file) &&
      !NOT_IMPORTED.test(file) &&
      existsSync(join(cwd, file))
    ) {
      related.add(file);
      if (!/\.test\.tsx?$|^plugins\/promotions\//.test(file)) {
        stages.vectors = [];
      }
    } else {
      return { scripts: [], vectors: [], unit: [] };
    }
  }
  if (related.size > 0) {
    stages.unit = ['--passWithNoTests', '--findRelatedTests', ...related];
  }
  return stages;
}

/** Test code that may read a file instead of importing it. */
function testsMentioning(cwd, pattern) {
  return git(cwd, 'ls-files', '-z', '*.ts', '*.tsx').filter(
    file =>
      /\.test\.|__testUtils__|^tests\//.test(file) &&
      existsSync(join(cwd, file)) &&
      pattern.test(readFileSync(join(cwd, file), 'utf8')),
  );
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The reports of the private entry points are generated, but not committed. */
const COMMITTED = /^report(?!-(internal|pages|planner)\.).*\.md$/;

/** The text of each committed API report, keyed by its path. */
export function readReports(root) {
  const files = readdirSync(join(root, 'plugins')).flatMap(plugin =>
    readdirSync(join(root, 'plugins', plugin))
      .filter(name => COMMITTED.test(name))
      .map(name => `plugins/${plugin}/${name}`),
  );
  return Object.fromEntries(
    files.map(file => [file, readFileSync(join(root, file), 'utf8')]),
  );
}

/**
 * Compares the reports before and after `yarn api-reports`. Its own `--ci` flag
 * would require committed reports, without warnings, for private entry points too.
 */
export function reportProblems(before, after) {
  return Object.keys({ ...before, ...after }).flatMap(file => {
    if (/^\s*\/\/ Warning/m.test(after[file] ?? '')) {
      return `${file} has warnings. Fix them and run yarn api-reports.`;
    }
    return before[file] === after[file]
      ? []
      : `${file} was out of date. Run yarn api-reports and commit the result.`;
  });
}

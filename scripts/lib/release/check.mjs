import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOCAL_LINK } from './readme.mjs';

const NEEDED = ['name', 'version', 'description', 'license', 'repository'];
const GROUPS = ['dependencies', 'peerDependencies', 'optionalDependencies'];

/**
 * What of an unpacked package would not work where it is installed.
 *
 * @param {string} content - its folder
 * @returns {string[]} sentences
 */
export function problemsOf(content) {
  const read = file => readFileSync(join(content, file), 'utf8');
  const manifest = JSON.parse(read('package.json'));
  const missing = file => !existsSync(join(content, file));
  const versions = GROUPS.flatMap(group =>
    Object.entries(manifest[group] ?? {}),
  );
  return [
    ...NEEDED.filter(key => !manifest[key]).map(
      key => `package.json has no "${key}".`,
    ),
    ...(manifest.exports?.['./internal']
      ? ['package.json exports "./internal", which must not be published.']
      : []),
    ...entryPoints(manifest)
      .filter(missing)
      .map(file => `${file} is missing. Build the package first.`),
    ...['README.md', 'LICENSE']
      .filter(missing)
      .map(file => `${file} is missing.`),
    ...versions
      .filter(([, range]) => !/^[\d^~<>=*]/.test(range))
      .map(([name, range]) => `No registry knows ${name} ${range}.`),
    ...(missing('README.md')
      ? []
      : [...read('README.md').matchAll(LOCAL_LINK)].map(
          ([, , target]) => `The link ${target} of README.md leads nowhere.`,
        )),
  ];
}

/** Files that package.json names. */
function entryPoints({ main, types, exports = {}, configSchema, files = [] }) {
  const named = value =>
    typeof value === 'string' ? [value] : Object.values(value).flatMap(named);
  return [main, types, configSchema, ...named(exports), ...files].filter(
    // Sources are for who works on them, and of no use elsewhere.
    file => typeof file === 'string' && !file.startsWith('@'),
  );
}

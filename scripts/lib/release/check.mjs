import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOCAL_LINK } from './readme.mjs';

const REQUIRED_FIELDS = ['name', 'version', 'description', 'license'];
const DEPENDENCY_FIELDS = [
  'dependencies',
  'peerDependencies',
  'optionalDependencies',
];

/**
 * Checks an unpacked package for problems that would break it once installed.
 *
 * @param {string} content - the package's directory
 * @returns {string[]} error messages
 */
export function problemsOf(content) {
  const read = file => readFileSync(join(content, file), 'utf8');
  const manifest = JSON.parse(read('package.json'));
  const missing = file => !existsSync(join(content, file));
  const versions = DEPENDENCY_FIELDS.flatMap(group =>
    Object.entries(manifest[group] ?? {}),
  );
  return [
    ...REQUIRED_FIELDS.filter(key => !manifest[key]).map(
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
      .map(([name, range]) => `${name} ${range} is not a registry version.`),
    ...(missing('README.md')
      ? []
      : [...read('README.md').matchAll(LOCAL_LINK)].map(
          ([, , , target]) => `README.md has a broken link: ${target}`,
        )),
  ];
}

/** The files that package.json refers to. */
function entryPoints({
  main,
  types,
  bin = {},
  exports = {},
  configSchema,
  files = [],
}) {
  const named = value =>
    typeof value === 'string' ? [value] : Object.values(value).flatMap(named);
  return [
    main,
    types,
    configSchema,
    ...named(bin),
    ...named(exports),
    ...files,
  ].filter(
    // Source entry points are only used inside this repository.
    file => typeof file === 'string' && !file.startsWith('@'),
  );
}

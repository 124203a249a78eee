import { version } from '../package.json';

/** The build replaces this expression. It is unset when running from source. */
const commit = process.env.PROMOTIONS_BUILD_COMMIT;

export const VERSION_TEXT = commit ? `${version} (commit ${commit})` : version;

/**
 * Returns a warning unless the backend has everything that this command line
 * uses, which holds for the same major and at least the same minor version.
 */
export function versionWarning(backend: string): string | undefined {
  const [major, minor] = version.split('.').map(Number);
  const [backendMajor, backendMinor] = backend.split('.').map(Number);
  return backendMajor === major && backendMinor >= minor
    ? undefined
    : `Warning: This command line is version ${version}, but the backend is version ${backend}, so commands may fail. Use the same version for both.`;
}

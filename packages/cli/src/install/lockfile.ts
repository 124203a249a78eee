import { rcompare, satisfies, validRange } from 'semver';
import { App } from './App';

/** The descriptors of an entry, and its version, in the format of any Yarn. */
const ENTRY = /^("?@?[\w.-].*):\n {2}version:? "?([^"\n]+)/gm;

export function usesYarn1(app: App): boolean {
  return /^# yarn lockfile v1$/m.test(readLockfile(app));
}

/** Whether Yarn has resolved the app's dependencies. A new app has only a few entries. */
export function isLocked(app: App): boolean {
  return (
    findLockedRange(app, '@backstage/backend-plugin-api', '*') !== undefined
  );
}

/** Returns a range that Yarn has already resolved to the app's newest matching copy. */
export function findLockedRange(
  app: App,
  name: string,
  wanted: string,
): string | undefined {
  return [...readLockfile(app).matchAll(ENTRY)]
    .flatMap(([, descriptors, version]) =>
      descriptors
        .replaceAll('"', '')
        .split(', ')
        .filter(descriptor => descriptor.startsWith(`${name}@`))
        .map(it => it.slice(name.length + 1).replace(/^npm:/, ''))
        .map(range => ({ range, version })),
    )
    .filter(
      it =>
        validRange(it.range) &&
        satisfies(it.version, wanted, { includePrerelease: true }),
    )
    .sort((a, b) => rcompare(a.version, b.version))
    .at(0)?.range;
}

function readLockfile(app: App): string {
  return app.has('yarn.lock') ? app.read('yarn.lock') : '';
}

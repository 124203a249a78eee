/** A kind of Backstage app to install the plugin in. */
export interface AppKind {
  /** The version of `@backstage/create-app`. */
  createApp: string;
  /** The version of Node.js. The generator accepts only those that were current at its release. */
  node: string;
  /** Selects the frontend system that is not the version's default. */
  frontendOption?: '--legacy' | '--next';
  oldFrontend: boolean;
  /** An unneeded dependency to remove, because registries lack its version. */
  without?: string;
  /** Uses the newest packages and Node.js in the registry, so its result can change without a commit. */
  isUpdated?: boolean;
  /** Is a release before 1.55. */
  isOlder?: boolean;
  /** The day on which the app was created, which decides its Backstage packages. */
  day: string;
}

/**
 * The day on which the plugin is added to the apps. They see no package that was
 * published later. Move it forward when a dependency is upgraded.
 */
export const INSTALLATION_DAY = '2027-01-07';

/** A day that hides no version. */
export const NO_LIMIT = '9999';

const CURRENT = { createApp: '0.9.2', node: '24.21.0', day: '2026-09-17' };
const OLDEST = {
  createApp: '0.7.7',
  node: '22.24.0',
  day: '2025-12-18',
  isOlder: true,
};

/** The release used in development, and the oldest and newest supported ones. */
export const APPS = {
  current: { ...CURRENT, oldFrontend: false },
  'current-old-frontend': {
    ...CURRENT,
    oldFrontend: true,
    frontendOption: '--legacy',
  },
  newest: { ...CURRENT, day: NO_LIMIT, isUpdated: true, oldFrontend: false },
  oldest: {
    ...OLDEST,
    oldFrontend: false,
    frontendOption: '--next',
    without: '@backstage/plugin-app-visualizer',
  },
  'oldest-old-frontend': { ...OLDEST, oldFrontend: true },
} satisfies Record<string, AppKind>;

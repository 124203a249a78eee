/** A Backstage app that somebody may have. */
export interface AppKind {
  /** The version of `@backstage/create-app`. */
  createApp: string;
  /** With this option it makes the frontend that is not its default. */
  frontendOption?: '--legacy' | '--next';
  oldFrontend: boolean;
  /** A package that it does not need, and of which registries lose versions. */
  without?: string;
  /** Uses the newest versions in the registry, so its result can change without a commit. */
  isUpdated?: boolean;
  /** It needs what the manual says of older releases. */
  isOlder?: boolean;
  /** The day on which the app was created, which decides its Backstage packages. */
  day: string;
}

/**
 * The day on which the plugin is added to the apps. They see no package that was
 * published later. Move it forward when a dependency is upgraded.
 */
export const INSTALLATION_DAY = '2026-12-25';

/** A day that hides no version. */
export const NO_LIMIT = '9999';

const CURRENT = { createApp: '0.9.2', day: '2026-09-17' };
const OLDEST = { createApp: '0.7.7', day: '2025-12-18', isOlder: true };

/** The release that is developed with, and both ends of what is supported. */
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

import { StepVersionField } from '@promotions/backstage-plugin-promotions-common';
import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';

/** The declarations of the steps that take `updateFields`. */
export const updateDeclarations = {
  writes: () => 'files',
  versionFields: (config, { isVersion }) =>
    entriesOf(config).flatMap(([key, value]) =>
      versionPaths(value, isVersion).map(below => ({
        path: String(config.path),
        ...(config.document !== undefined && {
          document: config.document as StepVersionField['document'],
        }),
        key,
        below,
      })),
    ),
  // A secret in a key may not stay in one piece, because a key path is split at its dots.
  keepsSecretsIntact: (config, secrets) =>
    !entriesOf(config).some(([key]) => secrets.some(it => key.includes(it))),
} satisfies Partial<StepRunner>;

function entriesOf({
  set,
  updates,
}: Record<string, unknown>): Array<[string, unknown]> {
  return [
    ...Object.entries(isRecord(set) ? set : {}),
    ...[updates]
      .flat()
      .filter(isRecord)
      .map(({ key, value }): [string, unknown] => [String(key), value]),
  ];
}

/** The paths of the strings in a value that depend on the version. */
function versionPaths(
  value: unknown,
  isVersion: (value: unknown) => boolean,
): string[][] {
  if (typeof value === 'object' && value !== null) {
    return Object.entries(value).flatMap(([key, item]) =>
      versionPaths(item, isVersion).map(path => [key, ...path]),
    );
  }
  return isVersion(value) ? [[]] : [];
}

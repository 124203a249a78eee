import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  isInVersionRange,
  readVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Selection } from './config';

/** Tags of signatures, attestations, the `latest` alias and build caches. */
const NON_BUILD_TAG = /^(sha256-[0-9a-f]{64}(\..+)?|latest|(build)?cache)$/;

/** Returns the eligible tags, highest first. */
export function candidates(
  tags: string[],
  { select, allow, ignore, constraint = '*' }: Selection,
): string[] {
  const matches = (patterns: string[], tag: string) =>
    patterns.some(pattern => matchesGlob(pattern, tag));
  const allowed = tags.filter(
    tag =>
      (!NON_BUILD_TAG.test(tag) || allow.includes(tag)) &&
      (allow.length === 0 || matches(allow, tag)) &&
      !matches(ignore, tag),
  );
  if (select !== 'semver') {
    return allowed.sort().reverse();
  }
  // Prefer full versions: `1.4` is a floating tag, and `20260930` would outrank
  // every version.
  const form = allow.length > 0 ? /\d\.\d+\.\d/ : /^v?\d+\.\d+\.\d/;
  const fullVersions = allowed.filter(tag => form.test(tag));
  return (
    fullVersions.length > 0 || allow.length === 0 ? fullVersions : allowed
  )
    .flatMap(tag => {
      const version = readVersion(tag);
      return version && isInVersionRange(version, constraint)
        ? [{ tag, key: `${version.key} ${tag}` }]
        : [];
    })
    .sort((a, b) => (a.key < b.key ? 1 : -1))
    .map(({ tag }) => tag);
}

export function explainNoCandidates(
  tags: string[],
  { select, constraint = '*' }: Selection,
): string {
  if (tags.length === 0) {
    return 'The repository has no tags yet.';
  }
  const summary = `No tag matches; the repository has ${
    tags.length
  }, such as ${tags.at(-1)}.`;
  return select === 'semver'
    ? `${summary} A tag must be a version like 1.2.3 that satisfies \`${constraint}\`, \`allow\` and \`ignore\`. Pre-releases are included only if the constraint names one, as in \`>=1.0.0-0\`.`
    : `${summary} Check \`allow\` and \`ignore\`.`;
}

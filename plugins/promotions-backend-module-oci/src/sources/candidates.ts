import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  isInVersionRange,
  readVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Selection } from './config';

/** Signatures and attestations of an image, an alias, and the cache of builds. */
const NO_BUILD = /^(sha256-[0-9a-f]{64}(\..+)?|latest|(build)?cache)$/;

/** The tags that count; the highest first, where they have an order. */
export function candidates(
  tags: string[],
  { select, allow, ignore, constraint = '*' }: Selection,
): string[] {
  const matches = (patterns: string[], tag: string) =>
    patterns.some(pattern => matchesGlob(pattern, tag));
  const allowed = tags.filter(
    tag =>
      (!NO_BUILD.test(tag) || allow.includes(tag)) &&
      (allow.length === 0 || matches(allow, tag)) &&
      !matches(ignore, tag),
  );
  if (select !== 'semver') {
    return allowed.sort().reverse();
  }
  // `1.4` moves on with each release, and `20260930` would be higher than all.
  const form = allow.length > 0 ? /\d\.\d+\.\d/ : /^v?\d+\.\d+\.\d/;
  const whole = allowed.filter(tag => form.test(tag));
  return (whole.length > 0 || allow.length === 0 ? whole : allowed)
    .flatMap(tag => {
      const version = readVersion(tag);
      return version && isInVersionRange(version, constraint)
        ? [{ tag, key: `${version.key} ${tag}` }]
        : [];
    })
    .sort((a, b) => (a.key < b.key ? 1 : -1))
    .map(({ tag }) => tag);
}

export function whyNoneCounts(
  tags: string[],
  { select, constraint = '*' }: Selection,
): string {
  if (tags.length === 0) {
    return 'The repository has no tags yet.';
  }
  const seen = `No tag counts; the repository has ${
    tags.length
  }, such as ${tags.at(-1)}.`;
  return select === 'semver'
    ? `${seen} A tag must be a version like 1.2.3 within \`${constraint}\`, and pass \`allow\` and \`ignore\`. Pre-releases count where the constraint names one, as in \`>=1.0.0-0\`.`
    : `${seen} Check \`allow\` and \`ignore\`.`;
}

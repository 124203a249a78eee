import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  FULL_VERSION_TAG,
  LeftOut,
  NON_BUILD_TAG,
  RankedTag,
  rankTags,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Selection } from './config';

/** Returns the eligible tags, lowest first, and why the others are not. */
export function candidates(
  tags: string[],
  selection: Selection,
): { ranked: RankedTag[]; leftOut: LeftOut[] } {
  const { select, allow, ignore, regex, extract } = selection;
  if (selection.tag) {
    return { ranked: [{ tag: selection.tag, key: '' }], leftOut: [] };
  }
  const leftOut: LeftOut[] = [];
  const keep = (
    from: string[],
    test: (tag: string) => boolean,
    reason: string,
  ) =>
    from.filter(name => {
      const isKept = test(name);
      if (!isKept) {
        leftOut.push({ name, reason });
      }
      return isKept;
    });
  const matches = (patterns: string[], tag: string) =>
    patterns.some(pattern => matchesGlob(pattern, tag));
  let allowed = keep(
    tags,
    tag => !NON_BUILD_TAG.test(tag) || allow.includes(tag),
    'Signatures, attestations, caches and `latest` count only if `allow` names them.',
  );
  allowed = keep(
    allowed,
    tag => allow.length === 0 || matches(allow, tag),
    'Not matched by `allow`.',
  );
  allowed = keep(allowed, tag => !matches(ignore, tag), 'Matched by `ignore`.');
  // Prefer full versions: `1.4` is a floating tag, and `20260930` would outrank
  // every version. With `regex`, the document has chosen the form.
  const form = allow.length > 0 ? /\d\.\d+\.\d/ : FULL_VERSION_TAG;
  if (
    select === 'semver' &&
    regex === undefined &&
    (allow.length === 0 || allowed.some(tag => form.test(tag)))
  ) {
    allowed = keep(
      allowed,
      tag => form.test(tag),
      `Not a full version like 1.2.3.${
        selection.kind === 'image'
          ? ' To include it, set `regex` or `select`.'
          : ''
      }`,
    );
  }
  const result = rankTags(allowed, {
    regex,
    extract,
    constraint: selection.constraint,
    select: select === 'semver' || select === 'numeric' ? select : 'lexical',
  });
  return { ranked: result.ranked, leftOut: [...leftOut, ...result.leftOut] };
}

export function explainNoCandidates(
  tags: string[],
  { select, regex, constraint = '*' }: Selection,
  leftOut: LeftOut[],
): string {
  if (tags.length === 0) {
    return 'The repository has no tags yet.';
  }
  const summary = `No tag matches; the repository has ${
    tags.length
  }, such as ${tags.at(-1)}.`;
  if (regex !== undefined || select === 'numeric') {
    return `${summary} ${
      leftOut.find(({ name }) => name === tags.at(-1))?.reason
    }`;
  }
  return select === 'semver'
    ? `${summary} A tag must be a version like 1.2.3 that satisfies \`${constraint}\`, \`allow\` and \`ignore\`. Pre-releases are included only if the constraint names one, as in \`>=1.0.0-0\`.`
    : `${summary} Check \`allow\` and \`ignore\`.`;
}

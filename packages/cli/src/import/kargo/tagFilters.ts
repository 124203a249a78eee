import { readVersionRange } from '@promotions/backstage-plugin-promotions-common/internal';
import { SourceNode } from '../SourceNode';
import { toTagGlobs, toWholeMatch } from './patterns';

/** Without a constraint, Kargo also selects pre-releases. */
const ANY_VERSION = '>=0.0.0-0';
const NUMBER = String.raw`\(?(?:\\d|\[0-9\]|\d)[+*]?\)?`;
const FULL_VERSION = String.raw`^(?:v\??)?${NUMBER}\\\.${NUMBER}\\\.${NUMBER}`;

/** Whether a pattern matches only tags that start like `1.2.3`. */
export function requiresFullVersion(regex: string): boolean {
  return new RegExp(`${FULL_VERSION}[^|]*$`).test(regex);
}

/** Reads `allowTags` and `allowTagsRegexes` as one pattern. */
export function readAllowed(subscription: SourceNode): string | undefined {
  const regexes = [
    subscription.get('allowTags').string() ?? '',
    ...subscription.get('allowTagsRegexes').strings(),
  ].filter(Boolean);
  const regex = toWholeMatch(regexes);
  return regex === '' || regex === '.*' ? undefined : regex;
}

/** Reads `ignoreTags` and `ignoreTagsRegexes` as patterns with wildcards. */
export function readIgnored(subscription: SourceNode): string[] | undefined {
  const globs = [
    ...subscription.get('ignoreTags').strings(),
    ...subscription
      .get('ignoreTagsRegexes')
      .items()
      .flatMap(
        item =>
          toTagGlobs(item.string() ?? '') ??
          item.untranslated(
            'This regular expression has no equivalent with `*` and `?`, so its tags are not ignored. List them in `ignore`, or narrow `regex`.',
          ) ??
          [],
      ),
  ];
  return globs.length > 0 ? globs : undefined;
}

/** Converts a Go version constraint into an npm version range. */
export function readConstraint(
  node: SourceNode,
  regex?: string,
): string | undefined {
  const written = node.string()?.trim();
  if (!written) {
    const excludesPrereleases = new RegExp(`${FULL_VERSION}$`).test(
      regex ?? '',
    );
    return excludesPrereleases ? undefined : ANY_VERSION;
  }
  const range = written
    .replace(/\s*,\s*/g, ' ')
    .replaceAll('=>', '>=')
    .replaceAll('=<', '<=');
  if (readVersionRange(range) === null) {
    // Keeping it makes the document invalid, whereas dropping it would let any version in.
    node.untranslated(
      `\`${written}\` is not an npm version range. Rewrite \`constraint\`.`,
    );
  }
  return range;
}

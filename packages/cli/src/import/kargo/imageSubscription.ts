import { SourceNode } from '../SourceNode';
import {
  readAllowed,
  readConstraint,
  readIgnored,
  requiresFullVersion,
} from './tagFilters';

const STRATEGIES = new Map([
  ['SemVer', 'semver'],
  ['Lexical', 'lexical'],
  ['Digest', 'digest'],
  ['NewestBuild', 'newest-build'],
  // Names from before Kargo 0.5.
  ['Name', 'lexical'],
  ['NewestTag', 'newest-build'],
]);

/** The keys of an `image` subscription that select images. */
export function translateImageSelection(image: SourceNode) {
  const strategy = image.either(
    'imageSelectionStrategy',
    'tagSelectionStrategy',
  );
  const name = strategy.string() || 'SemVer';
  const select =
    STRATEGIES.get(name) ??
    strategy.untranslated(
      `Unknown strategy \`${name}\`, which Kargo rejects too. The subscription selects the highest version.`,
    ) ??
    'semver';
  const constraint = image.either('constraint', 'semverConstraint');
  // Kargo prefers `constraint`, and ignores both for other strategies.
  image.get('semverConstraint').ignore();
  constraint.ignore();
  image.get('cacheByTag').ignore();
  const platform = image.get('platform').string();
  const isStrict = image.get('strictSemvers').boolean() ?? true;
  const regex = readAllowed(image);
  const ignore = readIgnored(image);
  const common = {
    platforms: platform ? [platform] : undefined,
    source: image.get('gitRepoURL').string(),
  };

  if (select === 'digest') {
    return { select, tag: constraint.string() || 'latest', ...common };
  }
  if (select !== 'semver') {
    return { select, regex, ignore, ...common };
  }
  return {
    constraint: readConstraint(constraint, regex),
    // By default only full versions such as 1.2.3 match, but a `regex` lifts that rule.
    // So a lenient subscription needs a `regex`, and a strict one that has a `regex`
    // may need `allow`.
    regex: regex ?? (isStrict ? undefined : String.raw`v?\d.*`),
    allow:
      regex && isStrict && !requiresFullVersion(regex) ? ['*.*.*'] : undefined,
    ignore,
    ...common,
  };
}

import { selectRegistryTags } from '@promotions/backstage-plugin-promotions-common/internal';
import { unique } from '../generate/lists';
import { toWholeMatch } from '../import/kargo/patterns';
import { isPlaceholder } from './imageValues';
import { nameIn, textAt, valueAt } from './Manifests';
import { Draft } from './model';

export const ORIGIN = 'default';
const SEMVER = /^v?\d+\.\d+\.\d+$/;
const RANGE = /[<>^~* ]|\.x$/;
const HASHED = /-(.*\W)?[a-z]?(?=\d*[a-f])[0-9a-f]{7,40}$/;
const PRERELEASES = { constraint: '>=0.0.0-0' };
const SELECTIONS = { numerical: 'numeric', alphabetical: 'lexical' };

type Selection = Partial<
  Record<'select' | 'regex' | 'extract' | 'constraint', string>
>;

/** Returns the keys of `spec` that discover versions. */
export function subscription(draft: Draft) {
  const { guesses } = draft;
  const { repository, chart } = draft.artifact;
  const policy = imagePolicy(draft);
  const tags = unique(
    draft.stages.flatMap(({ fields }) => fields[0].tag ?? []),
  ).filter(tag => !isPlaceholder(tag) && !RANGE.test(tag));
  const best = (...selections: Selection[]) => {
    const [selection] = selections.sort(
      (a, b) => excluded(tags, a).length - excluded(tags, b).length,
    );
    for (const tag of excluded(tags, selection)) {
      guesses.add(
        `${tag} is in use, but the subscription does not discover versions like it. To include them, change its \`constraint\`, \`regex\` or \`select\`.`,
      );
    }
    return selection;
  };
  if (chart) {
    const source = repository.startsWith('oci://')
      ? { repository: `${repository.replace(/\/$/, '')}/${chart}` }
      : { repository, chart };
    const config = { ...source, ...best({}, PRERELEASES) };
    // A commit hash in a version counts as part of its pre-release, but hashes have no
    // meaningful order. Order such versions by build time.
    const hashed = tags.some(tag => HASHED.test(tag));
    const order = hashed ? ('BuildTime' as const) : undefined;
    return {
      origins: [{ name: ORIGIN, order, subscriptions: [{ chart: config }] }],
    };
  }
  if (policy) {
    guesses.add(
      `Versions are selected as by the ImagePolicy in ${policy.file}.`,
    );
    const rule = tagSelection(policy.value.spec);
    // Flux's numbers can have a fraction, as in the timestamp 20260721.0758.
    const others =
      rule.select === 'numeric' ? [{ ...rule, select: 'lexical' }] : [];
    return { image: { repository, ...best(rule, ...others) } };
  }
  if (tags.some(tag => SEMVER.test(tag))) {
    const { constraint } = best({}, PRERELEASES);
    return { image: constraint ? { repository, constraint } : repository };
  }
  guesses.add(
    `No environment has a tag such as 1.2.3, so every new build of ${repository} becomes a version. Exclude tags that move with \`ignore\`.`,
  );
  return { image: { repository, ...best({ select: 'newest-build' }) } };
}

/** The tags that a subscription would not discover. */
function excluded(tags: string[], selection: Selection) {
  const { ranked } = selectRegistryTags(tags, selection);
  return tags.filter(tag => !ranked.some(it => it.tag === tag));
}

/** The Flux policy that the first stage's marker names, or else the image's only one. */
function imagePolicy({ checkout, artifact, stages, guesses }: Draft) {
  const { manifests } = checkout;
  const markers = stages.flatMap(it => it.markers);
  const others = markers.filter(it => it.name !== markers[0].name);
  for (const { field, name } of others) {
    guesses.add(
      `${field.file} follows another ImagePolicy, ${name}. The subscription ignores its filter, so check that it discovers those tags too.`,
    );
  }
  const ofKind = (kind: string) => manifests.ofKind(kind, 'fluxcd.io');
  const scans = ofKind('ImageRepository')
    .filter(it => textAt(it.value, 'spec', 'image') === artifact.repository)
    .map(it => nameIn(it.value));
  // A policy without rules is completed by a patch.
  const policies = ofKind('ImagePolicy')
    .filter(it => valueAt(it.value, 'spec', 'policy'))
    .filter(it =>
      markers.length > 0
        ? nameIn(it.value) === markers[0].name
        : scans.includes(
            textAt(it.value, 'spec', 'imageRepositoryRef', 'name'),
          ),
    );
  const specs = unique(policies.map(it => JSON.stringify(it.value.spec)));
  return specs.length === 1 ? policies[0] : undefined;
}

function tagSelection(spec: unknown): Selection {
  const pattern = textAt(spec, 'filterTags', 'pattern');
  const regex = pattern && toWholeMatch([pattern]);
  const extract = textAt(spec, 'filterTags', 'extract');
  const constraint = textAt(spec, 'policy', 'semver', 'range');
  if (constraint) {
    return { regex, extract, constraint: constraint.replace(/\s*,\s*/g, ' ') };
  }
  const [select] = Object.entries(SELECTIONS)
    .filter(([key]) => valueAt(spec, 'policy', key))
    .filter(([key]) => textAt(spec, 'policy', key, 'order') !== 'desc')
    .map(([, name]) => name);
  return select
    ? { select, regex, extract }
    : { select: 'newest-build', regex };
}

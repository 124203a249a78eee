import { unique } from '../generate/lists';
import { toWholeMatch } from '../import/kargo/patterns';
import { Manifest, textAt, valueAt } from './Manifests';
import { Draft } from './pipeline';

export const ORIGIN = 'default';
const SEMVER = /^v?\d+\.\d+\.\d+$/;
const MARKER = /"\$imagepolicy":\s*"[^:"]+:([^:"]+)/;

/** Returns the keys of `spec` that discover versions. */
export function subscription(draft: Draft, guess: (text: string) => void) {
  const { repository, chart } = draft.artifact;
  const policy = imagePolicy(draft, guess);
  if (chart) {
    const config = repository.startsWith('oci://')
      ? { repository: `${repository.replace(/\/$/, '')}/${chart}` }
      : { repository, chart };
    return { origins: [{ name: ORIGIN, subscriptions: [{ chart: config }] }] };
  }
  if (policy) {
    guess(`Versions are selected as by the ImagePolicy in ${policy.file}.`);
    return { image: { repository, ...tagSelection(policy.value.spec) } };
  }
  const tags = draft.stages.flatMap(({ fields }) => fields[0].tag ?? []);
  if (tags.some(tag => SEMVER.test(tag))) {
    return { image: repository };
  }
  guess(
    `No environment has a tag such as 1.2.3, so every new build of ${repository} becomes a version. Exclude tags that move with \`ignore\`.`,
  );
  return { image: { repository, select: 'newest-build' } };
}

/** The Flux policy that the first stage's marker names, or else the image's only one. */
function imagePolicy(
  { checkout: { manifests }, artifact, stages }: Draft,
  guess: (text: string) => void,
): Manifest | undefined {
  const markers = stages
    .flatMap(({ fields }) => fields)
    .flatMap(({ file, tag, prefix = '' }) =>
      (manifests.inputs.find(it => it.file === file)?.text.split('\n') ?? [])
        .filter(line => line.includes(`${prefix}${tag}`) && MARKER.test(line))
        .map(line => ({ file, name: MARKER.exec(line)![1] })),
    );
  if (markers.length > 0) {
    const files = unique(markers.map(({ file }) => file)).join(', ');
    guess(
      `Remove the \`$imagepolicy\` markers of this version in ${files}. Otherwise Flux overwrites promotions.`,
    );
  }
  const ofKind = (kind: string) => manifests.ofKind(kind, 'fluxcd.io');
  const nameOf = ({ value }: Manifest) => textAt(value, 'metadata', 'name');
  const scans = ofKind('ImageRepository')
    .filter(it => textAt(it.value, 'spec', 'image') === artifact.repository)
    .map(nameOf);
  // A policy without rules is completed by a patch.
  const policies = ofKind('ImagePolicy')
    .filter(it => valueAt(it.value, 'spec', 'policy'))
    .filter(it =>
      markers.length > 0
        ? nameOf(it) === markers[0].name
        : scans.includes(
            textAt(it.value, 'spec', 'imageRepositoryRef', 'name'),
          ),
    );
  const specs = unique(policies.map(it => JSON.stringify(it.value.spec)));
  return specs.length === 1 ? policies[0] : undefined;
}

function tagSelection(spec: unknown) {
  const pattern = textAt(spec, 'filterTags', 'pattern');
  const regex = pattern && toWholeMatch([pattern]);
  const extract = textAt(spec, 'filterTags', 'extract');
  const constraint = textAt(spec, 'policy', 'semver', 'range');
  if (constraint) {
    return { regex, extract, constraint: constraint.replace(/\s*,\s*/g, ' ') };
  }
  const [select] = Object.entries({
    numerical: 'numeric',
    alphabetical: 'lexical',
  })
    .filter(([key]) => valueAt(spec, 'policy', key))
    .filter(([key]) => textAt(spec, 'policy', key, 'order') !== 'desc')
    .map(([, name]) => name);
  return select
    ? { select, regex, extract }
    : { select: 'newest-build', regex };
}

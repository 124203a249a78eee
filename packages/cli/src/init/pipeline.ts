import { PipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import { registryUrl } from '@promotions/backstage-plugin-promotions-common/engine';
import { keyPath } from '../generate/keyPath';
import { groupBy, unique } from '../generate/lists';
import { Needs } from '../generate/Needs';
import { Checkout } from './checkout';
import { Artifact } from './chooseArtifact';
import { DeployingObject } from './deployingObject';
import { Manifests, textAt, valueAt } from './Manifests';
import { Stage } from './stages';
import { VersionField } from './VersionField';

const VERSION = '${{ freight.version }}';
const ORIGIN = 'default';
const SEMVER = /^v?\d+\.\d+\.\d+$/;

export interface PipelineStage extends Stage {
  branch: string;
  object?: DeployingObject;
  isProduction: boolean;
}

export interface Draft {
  name: string;
  checkout: Checkout;
  artifact: Artifact;
  stages: PipelineStage[];
  /** Whether production is changed through a pull request. */
  pullRequest?: boolean;
}

export function pipelineDocument(
  draft: Draft,
  guess: (text: string) => void,
): PipelineDocument {
  const { name, checkout, stages, pullRequest } = draft;
  const ranks = groupBy(stages, ({ rank }) => `${rank}`);
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      ...subscription(draft, guess),
      promotion: {
        strategy: 'commit',
        repository: checkout.url,
        branch: checkout.branch === 'main' ? undefined : checkout.branch,
      },
      stages: ranks.flatMap((group, index) =>
        group.map(stage => ({
          name: stage.name,
          freight: upstream(group, ranks[index - 1]),
          promotion: {
            strategy:
              pullRequest && stage.isProduction ? 'pull-request' : undefined,
            branch: stage.branch === checkout.branch ? undefined : stage.branch,
            ...change(stage.fields, draft),
            ...stage.object?.keys,
          },
        })),
      ),
    },
  };
}

/** Adds the grants that the pipeline needs for git and its registry. */
export function addRepositories(
  { checkout, artifact, stages }: Draft,
  needs: Needs,
) {
  const { repository, chart } = artifact;
  const url =
    chart && !repository.startsWith('oci:')
      ? repository
      : registryUrl(
          chart ? repository.replace(/\/?$/, `/${chart}`) : repository,
        );
  const paths = stages.map(
    ({ fields: [{ path, manifest }] }) =>
      (manifest ?? checkout.manifests.kustomization(path)!).file,
  );
  needs.add({ type: 'repository', url: checkout.url, paths });
  needs.add({ type: 'repository', url });
}

function subscription(
  { artifact, stages }: Draft,
  guess: (text: string) => void,
) {
  const { repository, chart } = artifact;
  if (chart) {
    const config = repository.startsWith('oci://')
      ? { repository: `${repository.replace(/\/$/, '')}/${chart}` }
      : { repository, chart };
    return { origins: [{ name: ORIGIN, subscriptions: [{ chart: config }] }] };
  }
  const tags = stages.flatMap(({ fields }) => fields[0].tag ?? []);
  if (tags.some(tag => SEMVER.test(tag))) {
    return { image: repository };
  }
  guess(
    `No environment has a tag such as 1.2.3, so every new build of ${repository} becomes a version. Exclude tags that move with \`ignore\`.`,
  );
  return { image: { repository, select: 'newest-build' } };
}

/** Without `freight`, a stage follows the one before it in the document. */
function upstream(group: Stage[], previous: Stage[] = []) {
  if (group.length === 1 && previous.length <= 1) {
    return undefined;
  }
  const stages = previous.map(({ name }) => name);
  const strategy = stages.length > 1 ? ('All' as const) : undefined;
  const sources =
    stages.length > 0
      ? { stages, availabilityStrategy: strategy }
      : { direct: true };
  return [{ origin: ORIGIN, sources }];
}

function change(fields: VersionField[], { artifact, checkout }: Draft) {
  const [{ path, manifest }] = fields;
  if (!manifest) {
    const images = fields.map(field => ({
      name: field.overlayImage!,
      tag: VERSION,
    }));
    const isDefault = images.every(({ name }) => name === artifact.repository);
    return { kustomize: { path, ...(!isDefault && { images }) } };
  }
  const digest = `\${{ freight.images['${artifact.repository
    .split('/')
    .at(-1)}'].digest }}`;
  const values = fields.flatMap(({ key, prefix = '', hasDigest }) => [
    [keyPath(key), `${prefix}${VERSION}`],
    ...(hasDigest ? [[keyPath([...key.slice(0, -1), 'digest']), digest]] : []),
  ]);
  return {
    update: {
      path: manifest.file,
      document: documentSelector(fields[0], checkout.manifests),
      set: Object.fromEntries(values),
      create: fields.some(({ isInherited }) => isInherited) || undefined,
    },
  };
}

/** Prefers names to a position, which changes when a document is added. */
function documentSelector({ manifest }: VersionField, manifests: Manifests) {
  const { file, value, index } = manifest!;
  const documents = manifests.inFile(file);
  if (documents.length === 1) {
    return undefined;
  }
  const identity = (document: unknown) => ({
    kind: textAt(document, 'kind') ?? '',
    'metadata.name': textAt(document, 'metadata', 'name') ?? '',
  });
  const identities = documents.map(it => JSON.stringify(identity(it.value)));
  return valueAt(value, 'kind') &&
    unique(identities).length === documents.length
    ? identity(value)
    : index;
}

import {
  defaultArtifactName,
  PipelineDocument,
} from '@promotions/backstage-plugin-promotions-common';
import { readAddress } from '@promotions/backstage-plugin-promotions-node/internal';
import { Resource } from '../Format';
import { SourceNode } from '../SourceNode';
import { ProjectContext, Subscription } from './context';
import { translateCriteria } from './criteria';
import { literal } from './expressions/Value';
import { toHttpUrl } from './gitAddress';
import { translateGitSelection } from './gitSubscription';
import { translateImageSelection } from './imageSubscription';
import { reportPrivateAddress } from './knownHost';
import { readConstraint } from './tagFilters';

export type Origin = NonNullable<PipelineDocument['spec']['origins']>[number];

const KINDS = ['git', 'image', 'chart'] as const;
const DEFAULT_LIMIT = 20;
/** Kargo's default, which its API adds, and the default of Promotions. */
const USUAL_INTERVAL = /^([15]m(0s)?|60s|300s)$/;

/** Translates a Warehouse, and adds its subscriptions to the project. */
export function translateWarehouse(
  warehouse: Resource,
  name: string,
  project: ProjectContext,
): Origin {
  const spec = warehouse.node.get('spec');
  const subscriptions = spec
    .get('subscriptions')
    .required()
    .items()
    .flatMap(item => {
      // Expressions find subscriptions by their URL.
      item.get('name').ignore();
      for (const [key, other] of item.entries()) {
        if (!['name', ...KINDS].includes(key)) {
          other.untranslated(
            'Only `git`, `image` and `chart` subscriptions can be imported.',
          );
        }
      }
      return KINDS.flatMap(kind => {
        const owner = { kind, warehouse: warehouse.name, origin: name };
        const config =
          item.get(kind).exists &&
          translateSubscription(item.get(kind), owner, project);
        return config ? [{ [kind]: config }] : [];
      });
    });

  const interval = spec.get('interval');
  if (!USUAL_INTERVAL.test(interval.string() ?? '5m')) {
    interval.changed(
      'All origins are polled at `promotions.discovery.interval`, which defaults to one minute, or two for registries.',
    );
  }
  reportShard(spec);
  const policy = spec.get('freightCreationPolicy');
  const creation = policy.string() || 'Automatic';
  if (!['Automatic', 'Manual'].includes(creation)) {
    policy.untranslated('Expected `Automatic` or `Manual`.');
  }
  if (creation !== 'Automatic') {
    policy.changed(
      'Discovered tags and commits are not offered as choices. To create a version, enter its tags, or run `promotions create-version`.',
    );
    // Kargo applies criteria only to automatic creation.
    spec.get('freightCreationCriteria').ignore();
  }
  return {
    name,
    subscriptions: subscriptions.length > 0 ? subscriptions : undefined,
    ...(creation === 'Automatic'
      ? translateCriteria(warehouse, project)
      : { creation: 'Manual' }),
  };
}

export function reportShard(spec: SourceNode): void {
  const shard = spec.get('shard');
  if (shard.string()) {
    shard.changedOnce(
      `There are no shards: the Backstage backend does all the work, so it must reach what the shard \`${shard.string()}\` reaches.`,
    );
  }
}

function translateSubscription(
  node: SourceNode,
  owner: Pick<Subscription, 'kind' | 'warehouse' | 'origin'>,
  project: ProjectContext,
): Record<string, unknown> | undefined {
  const { kind } = owner;
  const repoURL = node.get('repoURL').required().string();
  if (!repoURL) {
    return undefined;
  }
  const chart = (kind === 'chart' && node.get('name').string()) || undefined;
  const repository = readRepository(node.get('repoURL'), kind, chart);
  const isOci = kind === 'image' || repository.startsWith('oci://');
  const url = (isOci && readAddress(repository)?.url) || repository;
  project.needs.add({ type: 'repository', url });
  reportPrivateAddress(node.get('repoURL'), literal(url));

  const defaultKey =
    chart ??
    defaultArtifactName({ kind: kind === 'git' ? 'commit' : kind, repository });
  // The source commit of an image or chart appears in `freight.commits` under the key
  // of that artifact. A git subscription with the same key takes precedence only within
  // one origin, so keys must differ between origins whatever their kind.
  const isTaken = (key: string) =>
    project.subscriptions.some(
      other =>
        other.key === key &&
        (other.kind === kind || other.origin !== owner.origin),
    );
  let key = defaultKey;
  for (let count = 2; isTaken(key); count++) {
    key = `${defaultKey}_${count}`;
  }
  project.subscriptions.push({ ...owner, repoURL, chart, key });

  const insecure = node.get('insecureSkipTLSVerify');
  if (insecure.boolean()) {
    insecure.changed(
      "Certificates are always verified. Add the server's CA to the backend's NODE_EXTRA_CA_CERTS.",
    );
  }
  const limit = node.get('discoveryLimit').number() || DEFAULT_LIMIT;
  const selections = {
    git: () => ({ url: repository, ...translateGitSelection(node) }),
    image: () => ({ repository, ...translateImageSelection(node) }),
    chart: () => ({
      repository,
      chart: isOci ? undefined : chart,
      constraint: readConstraint(node.get('semverConstraint')),
    }),
  };
  return {
    ...selections[kind](),
    name: key === defaultKey ? undefined : key,
    limit: limit === DEFAULT_LIMIT ? undefined : limit,
  };
}

function readRepository(
  node: SourceNode,
  kind: Subscription['kind'],
  chart?: string,
): string {
  const written = node.string()?.trim() ?? '';
  if (kind === 'image') {
    return readAddress(written.toLowerCase()) ? written.toLowerCase() : written;
  }
  if (chart && written.startsWith('oci://') && !written.endsWith(`/${chart}`)) {
    return `${written.replace(/\/$/, '')}/${chart}`;
  }
  return toHttpUrl(written, node);
}

import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  deploysCommits,
  withoutScheme,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { TagLookup } from '@promotions/backstage-plugin-promotions-node/engine';
import { ArtifactLookups } from '../../engine/commands/freight/missingArtifacts';
import { abortable } from '../../lib/abortable';
import { DiscoveringPipeline, DiscoveryContext } from './pollSubscription';
import { queryRegistry, RegistryTools } from './queryRegistry';

/**
 * Queries the sources of a version's artifacts for whether they exist. An artifact
 * whose source is not granted or does not answer is neither found nor missing.
 */
export async function lookUpArtifacts(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  artifacts: Artifact[],
): Promise<ArtifactLookups> {
  const needsCommits = snapshot.pipeline.stages.some(stage =>
    deploysCommits(stage, artifacts),
  );
  const results = await Promise.all(
    artifacts.map(artifact =>
      artifact.kind !== 'commit' || needsCommits
        ? queryRegistry(context, snapshot, tools =>
            exists(context, artifact, tools),
          ).catch(() => undefined)
        : undefined,
    ),
  );
  return {
    found: artifacts.filter((_, n) => results[n] === true),
    missing: artifacts.filter((_, n) => results[n] === false),
  };
}

/** @returns undefined if no installed module can tell */
async function exists(
  { source, histories = [] }: DiscoveryContext,
  artifact: Artifact,
  tools: RegistryTools,
): Promise<boolean | undefined> {
  const registry = source('image') as Partial<TagLookup> | undefined;
  const has = (repository: string, reference: string) =>
    registry?.hasManifest?.({ repository, reference }, tools);
  if (artifact.kind === 'image') {
    // A container runtime ignores the tag beside a digest.
    return has(artifact.repository, artifact.digest ?? artifact.tag!);
  }
  if (artifact.kind === 'chart' && artifact.repository.startsWith('oci://')) {
    // Helm includes the chart's name in the address, and Argo CD does not. A tag cannot contain `+`.
    const address = withoutScheme(artifact.repository);
    const tag = artifact.version.replaceAll('+', '_');
    return (await has(address, tag)) || has(`${address}/${artifact.name}`, tag);
  }
  const history = histories.find(it => it.describe);
  if (artifact.kind === 'commit' && history) {
    const { repository, commit } = artifact;
    const found = history.describe!({ repository, commit, ...tools });
    return (await abortable(found, tools.signal)) !== undefined;
  }
  return undefined;
}

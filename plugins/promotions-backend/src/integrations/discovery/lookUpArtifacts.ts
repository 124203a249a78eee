import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  deploysCommits,
  withoutScheme,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  abortable,
  TagLookup,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { LookupResults } from '../../engine/commands/freight/missingArtifacts';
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
): Promise<LookupResults> {
  const needsCommits = snapshot.pipeline.stages.some(stage =>
    deploysCommits(stage, artifacts),
  );
  const results = await Promise.all(
    artifacts
      .filter(({ kind }) => kind !== 'commit' || needsCommits)
      .map(artifact =>
        queryRegistry(context, snapshot, tools =>
          lookUp(context, artifact, tools),
        ).catch((error): Partial<LookupResults> => ({
          failed: [{ artifact, error }],
        })),
      ),
  );
  return {
    found: results.flatMap(it => it.found ?? []),
    missing: results.flatMap(it => it.missing ?? []),
    failed: results.flatMap(it => it.failed ?? []),
  };
}

/** @returns no result if no installed module can look up the artifact */
async function lookUp(
  { source, histories = [] }: DiscoveryContext,
  artifact: Artifact,
  tools: RegistryTools,
): Promise<Partial<LookupResults>> {
  const toResult = (exists: boolean, found = artifact) =>
    exists ? { found: [found] } : { missing: [artifact] };
  const registry = source('image') as Partial<TagLookup> | undefined;
  const resolve = (repository: string, reference: string) =>
    registry!.resolveDigest!({ repository, reference }, tools);
  if (artifact.kind === 'image' && registry?.resolveDigest) {
    // A container runtime ignores the tag beside a digest.
    const reference = artifact.digest ?? artifact.tag!;
    const digest = await resolve(artifact.repository, reference);
    return toResult(digest !== undefined, { ...artifact, digest });
  }
  if (
    artifact.kind === 'chart' &&
    artifact.repository.startsWith('oci://') &&
    registry?.resolveDigest
  ) {
    // Helm includes the chart's name in the address, and Argo CD does not. A tag cannot contain `+`.
    const address = withoutScheme(artifact.repository);
    const tag = artifact.version.replaceAll('+', '_');
    const digest =
      (await resolve(address, tag)) ??
      (await resolve(`${address}/${artifact.name}`, tag));
    return toResult(digest !== undefined);
  }
  const history = histories.find(it => it.describe);
  if (artifact.kind === 'commit' && history) {
    const { repository, commit } = artifact;
    const found = history.describe!({ repository, commit, ...tools });
    return toResult((await abortable(found, tools.signal)) !== undefined);
  }
  return {};
}

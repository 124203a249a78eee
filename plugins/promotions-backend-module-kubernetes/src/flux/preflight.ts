import { GIT_STEP } from '@promotions/backstage-plugin-promotions-common/internal';
import { Clusters } from '../cluster';
import { findSuspension } from './blockers';
import { chainOf, ignoreTerminal, Link, readOwner, readSources } from './chain';
import { ChainContext } from './context';
import { describeIgnoredEdit } from './gitChart';
import { FLUX_KINDS } from './objects';
import { describeUnchecked } from './state';

/**
 * Checks every object that the step will read or annotate, and warns of
 * settings under which its success would prove little.
 *
 * @throws the error that the step would throw
 */
export async function preflight(clusters: Clusters, context: ChainContext) {
  const chain = await chainOf(clusters, context);
  const last = chain[chain.length - 1];
  await Promise.all(
    chain
      .filter(({ kind }) => kind !== 'ExternalArtifact')
      .map(({ kind, cluster, object }) =>
        cluster.assertPatchable(FLUX_KINDS[kind], object.metadata.name),
      ),
  );
  const { kind, healthCheck } = context.config;
  const warning = [
    ...chain.map(link => findSuspension(link)?.message),
    describeIgnoredEdit(chain, context),
    await describeUnreadableOwner(clusters, context, last),
  ]
    .filter(Boolean)
    .join(' ');
  const unchecked =
    healthCheck === false ? undefined : describeUnchecked(kind, last.object);
  return { warning, unchecked };
}

/** Only the Kustomization that applies a HelmRelease shows whether it has the pushed commit. */
async function describeUnreadableOwner(
  clusters: Clusters,
  context: ChainContext,
  { kind, label, object }: Link,
): Promise<string | undefined> {
  if (
    kind !== 'HelmRelease' ||
    context.config.revision !== undefined ||
    !context.stage.promotion.steps.some(({ uses }) => uses === GIT_STEP.push)
  ) {
    return undefined;
  }
  let refusal: string | undefined;
  const record = (error: unknown) => {
    refusal ??= (error as Error).message;
    return ignoreTerminal(error);
  };
  const owner = await readOwner(clusters, context, object).catch(record);
  if (owner) {
    await readSources(clusters, context, owner, record);
  }
  return (
    refusal &&
    `The revision of ${label} cannot be checked without the Kustomization that applies it, and its source. ${refusal}`
  );
}

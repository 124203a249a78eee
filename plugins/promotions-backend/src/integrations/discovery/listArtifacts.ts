import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  operations,
  withoutScheme,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { readSnapshot } from '../../engine/changePipeline';
import { findOrigin } from '../../engine/commands/freight/createFreight';
import { stagesOf } from '../../outbound';
import { DiscoveryContext, listSubscription } from './pollSubscription';
import { TIMEOUT_MS } from './queryRegistry';
import { readStates } from './readStates';
import { withSourceCommits } from './sourceCommits';
import { offeredLike } from '../../engine/tracking';

const MAX_CHOICES = 50;

/** Lists what each subscription of an origin offers now. It stores nothing. */
export async function listArtifacts(
  context: DiscoveryContext,
  pipelineId: string,
  name: string,
) {
  const { access } = context;
  const snapshot = await readSnapshot(access, pipelineId, { partial: true });
  findOrigin(snapshot, name);
  const declared = snapshot.pipeline.origins.find(it => it.name === name)!;
  const states = await readStates(access.store, pipelineId, declared);
  const results = await Promise.all(
    states.map(state => listSubscription(context, snapshot, declared, state)),
  );
  const outbound = context.outboundFor(snapshot.entity, {
    for: stagesOf(snapshot),
  });
  return Promise.all(
    results.map(async ({ state, newest }) => {
      const offered = newest ? offeredLike(state.tracked, newest) : [];
      // The name of a source commit depends on the other commits of a version.
      const others = results
        .flatMap(it => (it.newest?.kind === 'commit' ? it.newest : []))
        .filter(it => it !== newest);
      const { sets } = await withSourceCommits(
        offered.slice(0, MAX_CHOICES).map(it => [...others, it]),
        { ...context, outbound, timeoutMs: TIMEOUT_MS },
      );
      const choices = sets.map(set => set.slice(others.length).map(asInput));
      const { uses, config } = declared.subscriptions[state.index];
      const image =
        uses === 'image' ? withoutScheme(String(config.repository)) : undefined;
      return { choices, image, error: state.error };
    }),
  );
}

/**
 * Drops the subject and author of a commit if the API would reject the artifact.
 * A request to create freight has stricter limits for text than a source has.
 */
function asInput(artifact: Artifact): Artifact {
  return artifact.kind === 'commit' &&
    !operations.createFreight.body!.safeParse({ artifacts: [artifact] }).success
    ? { ...artifact, subject: undefined, author: undefined }
    : artifact;
}

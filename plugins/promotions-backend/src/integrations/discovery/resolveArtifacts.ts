import {
  ArtifactInput,
  CreateFreightRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { readSnapshot } from '../../engine/changePipeline';
import {
  FreightDraft,
  nameArtifacts,
} from '../../engine/commands/freight/createFreight';
import { lookUpArtifacts } from './lookUpArtifacts';
import { DiscoveryContext } from './pollSubscription';
import { resolveImages, subscriptionOf } from './resolveImages';

export type ArtifactResolver = (
  pipelineId: string,
  request: CreateFreightRequest,
) => Promise<FreightDraft>;

/** Adds to a request for a version what the sources of its artifacts know about them. */
export async function resolveArtifacts(
  context: DiscoveryContext,
  pipelineId: string,
  request: CreateFreightRequest,
): Promise<FreightDraft> {
  if (request.artifacts.every(({ kind }) => kind === 'generic')) {
    return request;
  }
  const snapshot = await readSnapshot(context.access, pipelineId, {
    partial: true,
  });
  const { origins } = snapshot.pipeline;
  const origin = origins.find(
    ({ name }) => name === (request.origin ?? origins[0].name),
  );
  const artifacts = request.artifacts.map((item): ArtifactInput =>
    item.kind === 'image'
      ? { ...item, name: item.name ?? subscriptionOf(origin, item)?.name }
      : item,
  );
  const named = { ...request, artifacts };
  const lookingUp = lookUpArtifacts(
    context,
    snapshot,
    nameArtifacts(artifacts),
  );
  const [lookups, draft] = await Promise.all([
    lookingUp,
    context.source('image')
      ? resolveImages(context, snapshot, origin, named, lookingUp)
      : named,
  ]);
  return { ...draft, lookups };
}

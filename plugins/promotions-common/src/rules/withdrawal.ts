import { placesNamed } from '../document/referencedPlaces';
import { own } from '../lib/own';
import { FreightWithStatus, PipelineSnapshot, Stage } from '../model';
import { declaredOrigin } from '../versions';

/** The registry repositories to which a stage copies images and charts. */
export function copyDestinations(
  { pipeline, pipelineId: id, entityRef, entity }: PipelineSnapshot,
  stage: Stage,
): string[] {
  return (
    placesNamed(stage, { ...pipeline, id, entityRef }, entity).copies ?? []
  );
}

/**
 * Returns the withdrawal that concerns a stage. One that has verified its own
 * copy of the version no longer depends on the build registry.
 */
export function withdrawalIn(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
): FreightWithStatus['withdrawn'] {
  const hasCopy =
    freight.withdrawn &&
    own(freight.status.verifiedIn, stage.name) &&
    copyDestinations(snapshot, stage).length > 0 &&
    snapshot.pipeline.origins
      .find(({ name }) => name === declaredOrigin(freight))
      ?.subscriptions.every(({ uses }) => uses === 'image' || uses === 'chart');
  return hasCopy ? undefined : freight.withdrawn;
}

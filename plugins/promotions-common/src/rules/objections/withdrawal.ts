import { placesNamed } from '../../document/referencedPlaces';
import { FreightWithStatus, PipelineSnapshot, Stage } from '../../model';
import { declaredOrigin } from '../../versions';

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
 * Returns the withdrawal that concerns a stage. One that has its own
 * copy of each artifact no longer depends on the build registry.
 */
export function withdrawalIn(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
): FreightWithStatus['withdrawn'] {
  const hasCopy =
    freight.withdrawn &&
    !freight.withdrawn.retractedBy &&
    hasCopied(snapshot, stage, freight) &&
    copiesEachArtifact(snapshot, stage, freight) &&
    snapshot.pipeline.origins
      .find(({ name }) => name === declaredOrigin(freight))
      ?.subscriptions.every(({ uses }) => uses === 'image' || uses === 'chart');
  return hasCopy ? undefined : freight.withdrawn;
}

/**
 * Whether the stage's steps have already copied the freight's artifacts. A running promotion
 * can have done so, because it copies them before it opens its pull request.
 */
function hasCopied(
  { promotions, left = [] }: PipelineSnapshot,
  { name }: Stage,
  { id, status }: FreightWithStatus,
): boolean {
  const running = promotions.find(
    it => it.stage === name && it.phase === 'Running',
  );
  return (
    [status.verifiedIn, status.currentlyIn].some(it =>
      Object.hasOwn(it, name),
    ) ||
    left.some(
      it => it.promotionId === running?.id && it.freight === id && !it.branch,
    )
  );
}

/**
 * Whether the stage copies all images and charts of the freight. The source of a copy step is
 * known only when it runs, so this compares the number of destinations with that of artifacts.
 */
function copiesEachArtifact(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { artifacts }: FreightWithStatus,
): boolean {
  const { size } = new Set(copyDestinations(snapshot, stage));
  const stored = artifacts.filter(it => ['image', 'chart'].includes(it.kind));
  return size > 0 && size >= stored.length;
}

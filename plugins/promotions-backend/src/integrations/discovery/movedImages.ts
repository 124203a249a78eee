import {
  Artifact,
  ImageArtifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  imagesIn,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../planner/pass/state/appended';
import { changeFreight } from '../../planner/pass/state/freight';
import {
  DiscoveringPipeline,
  DiscoveryContext,
  PollResult,
  TrackingState,
} from './pollSubscription';
import { lookUpTag } from './queryRegistry';
import { lastListing, identity, isSameLine } from '../../engine/tracking';

/** Number of an origin's newest versions that are looked up in a new registry. */
const MAX_MOVED_VERSIONS = 100;

/** Images in their new repository, by the identity that they had. */
export type MovedImages = Map<string, ImageArtifact>;

/**
 * If a subscription has changed its repository, finds the images of earlier versions
 * that the new one has too. Two images are the same if their digests match.
 */
export async function findMovedImages(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin,
  { before, result }: { before: TrackingState; result: PollResult },
): Promise<MovedImages> {
  const moved: MovedImages = new Map();
  const [from, to] = [before, result.state].map(it => lastListing(it).at(-1));
  if (from?.kind !== 'image' || to?.kind !== 'image' || isSameLine(from, to)) {
    return moved;
  }
  const { items } = await context.access.store.listFreight(
    snapshot.pipelineId,
    { origin: origin.name, limit: MAX_MOVED_VERSIONS },
  );
  const repository = String(
    origin.subscriptions[before.index].config.repository,
  );
  for (const freight of items) {
    for (const image of imagesIn([freight])) {
      const { tag, digest } = image;
      if (
        !tag ||
        !digest ||
        !isSameLine(image, from) ||
        moved.has(identity(image))
      ) {
        continue;
      }
      const found = await lookUpTag(context, snapshot, {
        repository,
        tag,
        digest,
      });
      if (found?.digest === digest) {
        const { name, repository: address } = to;
        moved.set(identity(image), { ...image, name, repository: address });
      }
    }
  }
  return moved;
}

/** Tracks the moved images in their new repository, which checks them for withdrawals. */
export function withMovedTracking(result: PollResult, moved: MovedImages) {
  const byIdentity = new Map(
    result.state.tracked.map(item => {
      const artifact = moved.get(identity(item.artifact));
      return artifact
        ? [identity(artifact), { artifact }]
        : [identity(item.artifact), item];
    }),
  );
  const state = { ...result.state, tracked: [...byIdentity.values()] };
  return moved.size > 0 ? { ...result, state } : result;
}

/** Points the origin's versions to the new repository. They keep their IDs. */
export function withMovedImages<S extends PipelineSnapshot>(
  snapshot: S,
  { origin, moved, at }: { origin: string; moved: MovedImages; at: string },
): S {
  const affected = snapshot.freight.filter(
    freight =>
      declaredOrigin(freight) === origin &&
      imagesIn([freight]).some(image => moved.has(identity(image))),
  );
  const next = affected.reduce(
    (result, { id, artifacts }) =>
      changeFreight(result, id, {
        artifacts: movedArtifacts(artifacts, moved),
      }),
    snapshot,
  );
  const repositories = new Set([...moved.values()].map(it => it.repository));
  return affected.length === 0
    ? snapshot
    : appendTimeline(next, {
        at,
        kind: 'origin.noted',
        actor: `origin:${origin}`,
        message: `Versions whose images have moved now use ${[
          ...repositories,
        ].join(' and ')}.`,
      });
}

/**
 * Replaces the moved images. The source commit of an image has the same name as
 * the image, so it is renamed too.
 */
function movedArtifacts(artifacts: Artifact[], moved: MovedImages) {
  return artifacts.map(artifact => {
    const image = imagesIn([{ artifacts }]).find(
      it => it.name === artifact.name,
    );
    const name = (image && moved.get(identity(image)))?.name ?? artifact.name;
    return moved.get(identity(artifact)) ?? { ...artifact, name };
  });
}

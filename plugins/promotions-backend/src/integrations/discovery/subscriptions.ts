import { InputError, ServiceUnavailableError } from '@backstage/errors';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import { withoutBackticks } from '@promotions/backstage-plugin-promotions-common/internal';
import { appendTimeline } from '../../planner/pass/state/appended';
import { createAllFreight } from '../../engine/commands/freight/createFreight';
import { runInSlices } from '../../lib/timeSlices';
import { stagesOf } from '../../outbound';
import { withSourceCommits } from './sourceCommits';
import { matchCriteria, Matches } from './criteria';
import {
  findMovedImages,
  MovedImages,
  withMovedImages,
  withMovedTracking,
} from './movedImages';
import {
  DiscoveringPipeline,
  DiscoveryContext,
  PollResult,
  pollSubscription,
} from './pollSubscription';
import { readStates } from './readStates';
import { identity } from '../../engine/tracking';
import { changedArtifacts, markWithdrawals } from './withdrawals';

export type { DiscoveryContext };

/**
 * Polls all subscriptions of an origin. Creates freight from each new artifact
 * and the newest artifacts of the other subscriptions, provided that each has
 * one, and marks freight whose artifacts were withdrawn.
 *
 * @returns whether all polls succeeded
 */
export async function discoverOnce(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin,
): Promise<boolean> {
  const { access } = context;
  const states = await readStates(access.store, snapshot.pipelineId, origin);
  const results: PollResult[] = [];
  const moved: MovedImages = new Map();
  for (const before of states) {
    const followMoves = async (result: PollResult) => {
      const found = await findMovedImages(context, snapshot, origin, {
        before,
        result,
      });
      found.forEach((image, id) => moved.set(id, image));
      return withMovedTracking(result, found);
    };
    results.push(
      await pollSubscription(context, snapshot, origin, before, followMoves),
    );
  }
  const matches = await selectSets(origin, results);
  const { sets, unread } = await withSourceCommits(matches.sets, {
    ...context,
    outbound: context.outboundFor(snapshot.entity, { for: stagesOf(snapshot) }),
  });
  const notes = [...results.flatMap(each => each.notes), ...unread];
  const changed = new Set([
    ...results.flatMap(({ state }, index) =>
      changedArtifacts(states[index].tracked, state.tracked),
    ),
    // Recheck the moved images: they may be marked as withdrawn from their previous repository.
    ...[...moved.values()].map(identity),
  ]);
  if (sets.length + notes.length + changed.size > 0) {
    const ref = `origin:${origin.name}`;
    const tracked = results.flatMap(({ state }) => state.tracked);
    await createAllFreight(
      access,
      snapshot.pipelineId,
      sets.map(artifacts => discoveredDraft(origin.name, artifacts)),
      { ref },
      (current, at) =>
        markWithdrawals(
          appendTimeline(
            withMovedImages(current, { origin: origin.name, moved, at }),
            ...notes.map(message => ({
              at,
              kind: 'origin.noted' as const,
              actor: ref,
              message,
            })),
          ),
          { origin: origin.name, changed, tracked, at },
        ),
    ).catch(async error => {
      await showRejection(context, snapshot, origin, error);
      throw error;
    });
  }
  // Saved after the freight, so that the artifacts are rediscovered after a
  // crash.
  const explaining = results.find(({ state }) => state.criteria);
  const next = results.map(result => {
    const { criteria } = result.state;
    const waiting = result === explaining ? matches.waiting : undefined;
    return {
      ...result.state,
      criteria: criteria && {
        ...criteria,
        waiting: waiting && withoutBackticks(waiting),
      },
    };
  });
  await access.store.savePolls(
    { pipelineId: snapshot.pipelineId, origin: origin.name },
    next,
    access.now(),
  );
  return results.every(({ state }) => state.error === undefined);
}

/** Builds the request to create freight from what subscriptions have found. */
export function discoveredDraft(origin: string, artifacts: Artifact[]) {
  return {
    origin,
    artifacts,
    lookups: { found: artifacts, missing: [] },
    // The commits of a git subscription are versions of their own.
    confirmed: artifacts.filter(
      item => item.kind !== 'commit' || !(item.branch ?? item.tag),
    ),
  };
}

/** Shows on the board why the artifacts cannot become freight. */
async function showRejection(
  { access }: DiscoveryContext,
  { pipelineId }: DiscoveringPipeline,
  { name: origin }: Origin,
  error: unknown,
): Promise<void> {
  if (error instanceof InputError || error instanceof ServiceUnavailableError) {
    const stored = await access.store.readSubscriptions(pipelineId);
    const key = { pipelineId, origin };
    const [first = { ...key, index: 0, artifacts: [] }, ...others] =
      stored.filter(it => it.origin === origin);
    const rejected = {
      ...first,
      error: `Failed to create a version: ${error.message}`,
      outage: undefined,
    };
    await access.store.savePolls(key, [rejected, ...others], access.now());
  }
}

async function selectSets(
  { creation, criteria }: Origin,
  results: PollResult[],
): Promise<Matches> {
  if (creation !== 'Automatic') {
    return { sets: [] };
  }
  return criteria === undefined
    ? { sets: combine(results) }
    : runInSlices(matchCriteria(criteria, results));
}

/**
 * Builds one artifact set per new artifact, with one entry for each
 * subscription. Artifacts of different subscriptions are ordered by creation
 * time, if known.
 */
function combine(results: PollResult[]): Artifact[][] {
  const newest = results.map(({ before }) => before);
  return results
    .flatMap(({ fresh }, index) => {
      let createdAt = 0;
      return fresh.map(artifact => {
        // Preserve the order within a subscription.
        createdAt = Math.max(
          createdAt,
          Date.parse(artifact.createdAt ?? '') || 0,
        );
        return { index, artifact, madeAt: createdAt };
      });
    })
    .sort((a, b) => a.madeAt - b.madeAt)
    .flatMap(({ index, artifact }) => {
      newest[index] = artifact;
      return newest.every(isPresent) ? [[...newest]] : [];
    });
}

function isPresent<T>(value: T | undefined): value is T {
  return value !== undefined;
}

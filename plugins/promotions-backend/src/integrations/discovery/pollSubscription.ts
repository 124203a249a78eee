import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  withoutBackticks,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitHistory,
  Discovery,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import {
  diagnoseFailure,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { originOrder } from '../../planner/versions/placement';
import { SubscriptionState, TrackedArtifact } from '../../database/Store';
import { Mask } from '../../execution/secrets/Mask';
import { withTimeoutMessage } from '../../lib/timeout';
import { Outbounds, stagesOf } from '../../outbound';
import { createAttribution } from '../attribution/createAttribution';
import { masking } from '../sources/masking';
import { QueryContext } from '../sources/querySource';
import { listingNotes } from './listingNotes';
import {
  lastListing,
  identity,
  isSameLine,
  newestOffered,
  track,
} from '../../engine/tracking';
import { PipelineAccess } from '../../engine/PipelineAccess';

export type DiscoveringPipeline = Pick<
  PipelineSnapshot,
  'pipelineId' | 'pipeline' | 'entityRef' | 'entity'
>;

export interface DiscoveryContext {
  access: PipelineAccess;
  source(uses: string): FreightSource | undefined;
  histories?: readonly CommitHistory[];
  /** Queries the state of pull requests. */
  forges?: QueryContext;
  outboundFor: Outbounds['outboundFor'];
  logger: LoggerService;
  /** Timeout for polling one subscription. */
  timeoutMs: number;
  /**
   * Minimum time since the last poll for this one to count as routine (see
   * `DiscoveryInput.routine`). A poll that comes sooner must have been requested,
   * perhaps by another replica. Unset if the poll cannot be routine.
   */
  routineAfterMs?: number;
}

/**
 * Maximum number of artifacts per poll that become freight. The newest are
 * used.
 */
const MAX_NEW_ARTIFACTS = 200;
const MAX_EXCLUSIONS = 20;
const MAX_EXAMPLES = 10;
const MAX_TEXT_LENGTH = 1_000;

export type TrackingState = SubscriptionState & { tracked: TrackedArtifact[] };

/** The state of a subscription after a poll, and its new artifacts. */
export interface PollResult {
  state: TrackingState;
  /** The newest artifact before the poll, unless it is now withdrawn. */
  before?: Artifact;
  /** The newest artifact that is not withdrawn. */
  newest?: Artifact;
  /** Oldest first. */
  fresh: Artifact[];
  /** The subscription, or the origin's criteria, are new. */
  isFirst: boolean;
  /** Messages for the timeline. */
  notes: string[];
}

/**
 * Polls one subscription. A failure changes nothing but its error.
 *
 * @param complete - further requests, whose failure fails the poll
 */
export async function pollSubscription(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin,
  before: TrackingState,
  complete: (result: PollResult) => Promise<PollResult>,
): Promise<PollResult> {
  const { subscriptions, criteria } = origin;
  const subscription = subscriptions[before.index];
  const checkedAt = context.access.now().toISOString();
  const failed = (error: string, outage?: string): PollResult => {
    const newest = newestOffered(before.tracked, lastListing(before).at(-1));
    const state = { ...before, checkedAt, error, outage };
    return {
      state,
      before: newest,
      newest,
      fresh: [],
      isFirst: false,
      notes: [],
    };
  };
  const source = context.source(subscription.uses);
  if (!source) {
    return failed(
      `Unknown version source ${subscription.uses}. Install the module that provides it.`,
    );
  }
  const { timeoutMs } = context;
  const timeoutMessage = `Discovery timed out after ${
    timeoutMs / 1000
  } s. To allow more time, ask an administrator to raise promotions.discovery.timeout.`;
  const mask = new Mask([]);
  // Discard the cursor if the criteria have changed: artifacts that it has
  // already passed may meet the new ones.
  const restarts = criteria !== before.criteria?.expression;
  try {
    const found = await withTimeoutMessage(timeoutMs, timeoutMessage, signal =>
      source.discover({
        config: subscription.config,
        cursor: restarts ? undefined : before.cursor,
        known: before.tracked.map(({ artifact, withdrawn }) => ({
          artifact,
          withdrawn: withdrawn !== undefined,
        })),
        backfill: criteria !== undefined,
        order: originOrder(origin),
        routine: isRoutine(context, before),
        pipeline: {
          id: snapshot.pipelineId,
          name: snapshot.pipeline.name,
          entityRef: snapshot.entityRef,
        },
        entity: snapshot.entity,
        signal,
        attribute: createAttribution(
          { store: context.access.store, forges: context.forges },
          snapshot,
          before.origin,
        ),
        ...masking(
          mask,
          context.outboundFor(snapshot.entity, { for: stagesOf(snapshot) }),
          context.logger,
        ),
      }),
    );
    const result = await complete(
      applyDiscovery(before, masked(found, mask), restarts),
    );
    return {
      ...result,
      state: {
        ...result.state,
        checkedAt,
        criteria: criteria === undefined ? undefined : { expression: criteria },
      },
    };
  } catch (error) {
    const message = withoutBackticks(mask.error(error).message);
    if (message !== before.error) {
      context.logger.warn(
        `Version discovery failed for origin ${before.origin} of ${snapshot.entityRef}: ${message}`,
      );
    }
    const diagnosis = diagnoseFailure(
      source,
      hostFailureOf(error),
      subscription.config,
    );
    return failed(message, diagnosis?.outage);
  }
}

/** Polls a subscription without its cursor, so that it lists older artifacts too. */
export function listSubscription(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin,
  state: TrackingState,
): Promise<PollResult> {
  // A source lists older artifacts when the origin has new criteria, so simulate
  // new criteria that accept everything.
  return pollSubscription(
    context,
    snapshot,
    { ...origin, criteria: 'true' },
    { ...state, criteria: undefined },
    async result => result,
  );
}

/** Artifacts are not masked: changing their text would change their version. */
function masked(found: Discovery, mask: Mask): Discovery {
  const text = (value: string) =>
    withoutBackticks(mask.json(value)).slice(0, MAX_TEXT_LENGTH);
  return {
    ...found,
    message: found.message && withoutBackticks(mask.json(found.message)),
    notes: mask.json(found.notes ?? []),
    withdrawn: found.withdrawn?.map(({ artifact, reason, missing }) => ({
      artifact,
      reason: text(reason),
      missing,
    })),
    excluded: found.excluded
      ?.slice(0, MAX_EXCLUSIONS)
      .map(({ reason, versions, count = versions.length }) => ({
        reason: text(reason),
        versions: versions.slice(0, MAX_EXAMPLES).map(text),
        count,
      })),
  };
}

function applyDiscovery(
  before: TrackingState,
  found: Discovery,
  restarts: boolean,
): PollResult {
  const { artifacts, cursor, message, notes = [] } = found;
  const previous = lastListing(before);
  const listing = artifacts.length > 0 ? artifacts : previous;
  const isFirst =
    restarts ||
    (previous.length === 0 &&
      before.cursor === undefined &&
      (before.checkedAt === undefined || before.error !== undefined));
  const tracked = track(before.tracked, found);
  const newestBefore = newestOffered(before.tracked, previous.at(-1));
  const newest = newestOffered(tracked, listing.at(-1));
  const listedBefore = new Set(previous.map(identity));
  const older = isFirst
    ? []
    : artifacts.slice(0, -1).filter(item => !listedBefore.has(identity(item)));
  // After a withdrawal, the newest may be an artifact that never became freight.
  const hasMoved =
    newest &&
    (found.withdrawn || found.restored
      ? !newestBefore || identity(newest) !== identity(newestBefore)
      : !listedBefore.has(identity(newest)) && artifacts.length > 0);
  const fresh =
    newest && (isFirst || hasMoved || older.length > 0)
      ? [...older, newest]
      : [];
  const skipped = Math.max(0, fresh.length - MAX_NEW_ARTIFACTS);
  const excluded = (found.excluded ?? [])
    .map(item => ({ count: item.versions.length, ...item }))
    .filter(({ count }) => count > 0);
  return {
    state: {
      ...before,
      cursor,
      artifacts: [...listing].reverse(),
      error: undefined,
      message,
      tracked,
      excluded: excluded.length > 0 ? excluded : undefined,
    },
    // After an edit, the state may describe another image, chart or repository.
    before:
      newest && newestBefore && isSameLine(newest, newestBefore)
        ? newestOffered(tracked, newestBefore)
        : undefined,
    newest,
    fresh: fresh.slice(skipped),
    isFirst,
    notes: [
      ...notes,
      ...(found.withdrawn
        ? []
        : listingNotes(before.tracked, previous, artifacts)),
      ...(skipped > 0
        ? [
            `Used the newest ${MAX_NEW_ARTIFACTS} artifacts and skipped ${skipped} older ones.`,
          ]
        : []),
    ],
  };
}

function isRoutine(
  { routineAfterMs, access }: DiscoveryContext,
  { checkedAt }: TrackingState,
): boolean {
  const ageMs = access.now().getTime() - Date.parse(checkedAt ?? '');
  return routineAfterMs !== undefined && !(ageMs < routineAfterMs);
}

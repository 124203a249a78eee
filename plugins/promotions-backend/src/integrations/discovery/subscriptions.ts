import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightId,
  PipelineSnapshot,
  withoutMarks,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  CommitHistory,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import { Outbounds, stagesOf } from '../../outbound';
import { PipelineAccess } from '../../engine/changePipeline';
import { createAllFreight } from '../../engine/commands/freight/createFreight';
import { Mask } from '../../execution/secrets/Mask';
import { SubscriptionState } from '../../database/Store';
import { inTime } from '../../lib/inTime';
import { masking } from '../watcher/masking';
import { withSourceCommits } from '../probes/sourceCommits';

type DiscoveringPipeline = Pick<
  PipelineSnapshot,
  'pipelineId' | 'pipeline' | 'entityRef' | 'entity'
>;

/** What looking for freight needs of its surroundings. */
export interface DiscoveryContext {
  access: PipelineAccess;
  source(uses: string): FreightSource | undefined;
  histories?: readonly CommitHistory[];
  outboundFor: Outbounds['outboundFor'];
  logger: LoggerService;
  /** Milliseconds for one look. */
  timeoutMs: number;
}

/** Of what one look finds, so much becomes freight: the newest. */
const MAX_FOUND = 200;

/** What is known of a subscription after a look, and what is new since. */
interface Look {
  state: SubscriptionState;
  /** The newest before the look. */
  before?: Artifact;
  /** Oldest first. */
  fresh: Artifact[];
  /** Sentences for the timeline. */
  notes: string[];
}

/**
 * Looks at all subscriptions of one origin, and makes freight of each artifact
 * that is new, with the newest of the other subscriptions, when none is missing.
 *
 * @returns whether all subscriptions answered
 */
export async function discoverOnce(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  origin: Origin,
): Promise<boolean> {
  const { access } = context;
  const stored = await access.store.readSubscriptions(snapshot.pipelineId);
  const looks: Look[] = [];
  for (const [index, subscription] of origin.subscriptions.entries()) {
    const before: SubscriptionState = stored.find(
      s => s.origin === origin.name && s.index === index,
    ) ?? {
      pipelineId: snapshot.pipelineId,
      origin: origin.name,
      index,
      artifacts: [],
    };
    looks.push(await look(context, snapshot, subscription, before));
  }
  const { sets, unread } = await withSourceCommits(
    origin.creation === 'Automatic' ? combine(looks) : [],
    {
      ...context,
      outbound: context.outboundFor(snapshot.entity, {
        for: stagesOf(snapshot),
      }),
    },
  );
  const notes = [...looks.flatMap(each => each.notes), ...unread];
  if (sets.length > 0 || notes.length > 0) {
    const ref = `origin:${origin.name}`;
    await createAllFreight(
      access,
      snapshot.pipelineId,
      sets.map(artifacts => ({ origin: origin.name, artifacts })),
      { ref },
      notes.map(message => ({ kind: 'origin.noted', actor: ref, message })),
    );
  }
  // Written after the freight, so that a crash in between finds it again.
  for (const { state } of looks) {
    await access.store.saveSubscription(state);
  }
  return looks.every(({ state }) => state.error === undefined);
}

/**
 * What the origin had, one after the other: one artifact of each subscription,
 * anew with each that came. Of several subscriptions they come in the order in
 * which they were made, as far as they say so.
 */
function combine(looks: Look[]): Artifact[][] {
  const newest = looks.map(({ before }) => before);
  return looks
    .flatMap(({ fresh }, index) => {
      let madeAt = 0;
      return fresh.map(artifact => {
        // What one subscription finds stays in its order.
        madeAt = Math.max(madeAt, Date.parse(artifact.createdAt ?? '') || 0);
        return { index, artifact, madeAt };
      });
    })
    .sort((a, b) => a.madeAt - b.madeAt)
    .flatMap(({ index, artifact }) => {
      newest[index] = artifact;
      return newest.every(isPresent) ? [[...newest]] : [];
    });
}

async function look(
  context: DiscoveryContext,
  snapshot: DiscoveringPipeline,
  subscription: Origin['subscriptions'][number],
  before: SubscriptionState,
): Promise<Look> {
  const checkedAt = context.access.now().toISOString();
  const known = knownArtifacts(before);
  const failed = (error: string): Look => ({
    state: { ...before, checkedAt, error },
    before: known[0],
    fresh: [],
    notes: [],
  });
  const source = context.source(subscription.uses);
  if (!source) {
    return failed(
      `No installed module provides the source ${subscription.uses}.`,
    );
  }
  const { timeoutMs } = context;
  const late = `The search did not end within ${
    timeoutMs / 1000
  } s. If it needs longer, ask an administrator to raise promotions.discovery.timeout.`;
  const mask = new Mask([]);
  try {
    const found = await inTime(timeoutMs, late, signal =>
      source.discover({
        config: subscription.config,
        cursor: before.cursor,
        pipeline: {
          id: snapshot.pipelineId,
          name: snapshot.pipeline.name,
          entityRef: snapshot.entityRef,
        },
        entity: snapshot.entity,
        signal,
        ...masking(
          mask,
          context.outboundFor(snapshot.entity, { for: stagesOf(snapshot) }),
          context.logger,
        ),
      }),
    );
    // Not masked: an artifact with other text would be another version.
    const { artifacts, cursor } = found;
    const message = mask.json(found.message);
    const notes = mask.json(found.notes ?? []);
    const isFirst =
      known.length === 0 &&
      before.cursor === undefined &&
      (before.checkedAt === undefined || before.error !== undefined);
    const ids = new Set(known.map(identity));
    const isNew = (artifact: Artifact) => !ids.has(identity(artifact));
    const newest = artifacts.slice(-1);
    const fresh =
      isFirst || !artifacts.some(isNew)
        ? newest.filter(isNew)
        : [...artifacts.slice(0, -1).filter(isNew), ...newest];
    const left = Math.max(0, fresh.length - MAX_FOUND);
    return {
      state: {
        ...before,
        cursor,
        artifacts: artifacts.length > 0 ? [...artifacts].reverse() : known,
        checkedAt,
        error: undefined,
        message: message && withoutMarks(message),
      },
      before: known[0],
      fresh: fresh.slice(left),
      notes:
        left > 0
          ? [
              ...notes,
              `Only the newest ${MAX_FOUND} were taken; ${left} older ones were skipped.`,
            ]
          : notes,
    };
  } catch (error) {
    const message = withoutMarks(mask.error(error).message);
    if (message !== before.error) {
      context.logger.warn(
        `The search for freight of origin ${before.origin} of ${snapshot.entityRef} failed: ${message}`,
      );
    }
    return failed(message);
  }
}

/** The newest first. */
function knownArtifacts({ artifacts }: SubscriptionState): Artifact[] {
  return Array.isArray(artifacts) ? artifacts : [];
}

/** The same for the same version, whatever else is said about it. */
function identity(artifact: Artifact): string {
  return freightId('', [artifact]);
}

function isPresent<T>(value: T | undefined): value is T {
  return value !== undefined;
}

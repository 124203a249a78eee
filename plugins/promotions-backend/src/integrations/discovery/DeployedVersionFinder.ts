import {
  Artifact,
  Freight,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredOrigin,
  fingerprint,
  freightMadeAt,
  hasUnknownVersion,
  PipelineSnapshot,
  targetStatesOf,
  versionScorer,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { createEarlierFreight } from '../../engine/commands/freight/createFreight';
import { stagesOf } from '../../outbound';
import { meetsCriteria } from './criteria';
import {
  DiscoveringPipeline,
  DiscoveryContext,
  listSubscription,
} from './pollSubscription';
import { readStates } from './readStates';
import { withSourceCommits } from './sourceCommits';
import { discoveredDraft } from './subscriptions';
import { lastListing, identity, track } from '../../engine/tracking';

type ReportedPipeline = DiscoveringPipeline & Pick<PipelineSnapshot, 'targets'>;

/**
 * Finds the versions that external stages run, and that their origin has not
 * created: its first poll takes only the newest artifact. Each replica searches
 * once for a value, and again when the origin is edited.
 */
export class DeployedVersionFinder {
  readonly #polledFor = new Cache<true>();
  readonly #searchedFor = new Cache<true>();

  constructor(private readonly context: DiscoveryContext) {}

  /** Whether a target has an unknown version for which no poll was requested yet. */
  claimPoll(snapshot: ReportedPipeline): boolean {
    const keys = snapshot.pipeline.origins
      .flatMap(origin => listUnknownValues(snapshot, origin))
      .filter(({ key }) => !this.#polledFor.has(key));
    keys.forEach(({ key }) => this.#polledFor.set(key, true));
    return keys.length > 0;
  }

  /**
   * Creates the older versions that targets run. Call it after a successful
   * poll of the origin, which creates the newer ones, and under the same lease.
   *
   * @param beforePoll - the pipeline as the poll has read it
   */
  async createOlder(beforePoll: ReportedPipeline, origin: Origin) {
    const { access } = this.context;
    const { pipelineId } = beforePoll;
    const listPending = (of: ReportedPipeline) =>
      listUnknownValues(of, origin).filter(
        ({ key }) => !this.#searchedFor.has(key),
      );
    // With several subscriptions, one value does not identify a combination.
    if (origin.subscriptions.length > 1 || !listPending(beforePoll).length) {
      return;
    }
    const snapshot = await access.store.readWatched(pipelineId);
    const pending = snapshot ? listPending(snapshot) : [];
    if (!snapshot || pending.length === 0) {
      return;
    }
    const [state] = await readStates(access.store, pipelineId, origin);
    const listed = await listSubscription(
      this.context,
      snapshot,
      origin,
      state,
    );
    if (listed.state.error !== undefined) {
      // The next poll retries.
      return;
    }
    // An artifact that was published since the poll is left to the next one.
    const newest = lastListing(state).map(identity).at(-1);
    const all = lastListing(listed.state);
    const listing = all.slice(0, all.map(identity).lastIndexOf(newest!) + 1);
    const offered = listing.filter(it => meetsCriteria(origin, [it]));
    const found = new Set(pending.map(it => findArtifact(offered, it.value)));
    const artifacts = listing.filter(it => found.has(it));
    for (const artifact of artifacts) {
      const newer = listing.slice(listing.indexOf(artifact) + 1);
      await this.#create(snapshot, origin, artifact, newer);
    }
    if (artifacts.length > 0) {
      // Later polls notice if a tracked artifact is withdrawn.
      const known = new Set(state.tracked.map(it => identity(it.artifact)));
      const tracked = track(state.tracked, {
        artifacts: listing.filter(
          it => found.has(it) || known.has(identity(it)),
        ),
      });
      await access.store.savePolls(
        { pipelineId, origin: origin.name },
        [{ ...state, tracked }],
        access.now(),
      );
    }
    pending.forEach(({ key }) => this.#searchedFor.set(key, true));
  }

  /** @param newer - the artifacts that follow it in the listing, oldest first */
  async #create(
    snapshot: DiscoveringPipeline,
    { name }: Origin,
    artifact: Artifact,
    newer: Artifact[],
  ) {
    const { access, outboundFor } = this.context;
    const { sets, unread } = await withSourceCommits([[artifact]], {
      ...this.context,
      outbound: outboundFor(snapshot.entity, { for: stagesOf(snapshot) }),
    });
    await createEarlierFreight(
      access,
      snapshot.pipelineId,
      { ...discoveredDraft(name, sets[0]), notes: unread },
      (freight, now) =>
        findTimeBefore(
          freight.filter(it => declaredOrigin(it) === name),
          newer,
          now,
        ),
    );
  }
}

/** Lists what the targets of external stages run, if it may be an artifact of the origin. */
function listUnknownValues(
  { pipelineId, pipeline, targets }: ReportedPipeline,
  origin: Origin,
): Array<{ value: string; key: string }> {
  const { name, creation, subscriptions } = origin;
  if (creation !== 'Automatic' || subscriptions.length === 0) {
    return [];
  }
  // A report without a value names only a commit. That can be an artifact of the
  // origin only if the origin has a git subscription.
  const offersCommits = subscriptions.some(({ uses }) => uses === 'git');
  return pipeline.stages
    .filter(it => it.external && it.freight.some(of => of.origin === name))
    .flatMap(stage => targetStatesOf(stage, targets))
    .filter(hasUnknownVersion)
    .flatMap(({ value, revision }) => value ?? (offersCommits ? revision : []))
    .map(value => ({ value, key: fingerprint([pipelineId, origin, value]) }));
}

/** Returns the best match, and the newest among equals. */
function findArtifact(listing: Artifact[], value: string) {
  const known = listing.map(artifact => ({ artifacts: [artifact] }));
  const scores: number[] = known.map(versionScorer(value, { known }));
  const best = Math.max(0, ...scores);
  return best > 0 ? listing[scores.lastIndexOf(best)] : undefined;
}

/**
 * Returns a time for an older artifact's freight that precedes the freight of all
 * newer artifacts. It reserves one millisecond for each artifact in between,
 * which may become freight later if another stage runs it.
 */
function findTimeBefore(freight: Freight[], newer: Artifact[], now: Date) {
  const times = newer.flatMap((artifact, index) =>
    freight
      .filter(it => it.artifacts.map(identity).includes(identity(artifact)))
      .map(it => Date.parse(it.madeAt ?? freightMadeAt(it)) - index - 1),
  );
  return new Date(Math.min(now.getTime(), ...times)).toISOString();
}

import { Condition } from '@promotions/backstage-plugin-promotions-common';
import { EXTERNAL_CHECK_TYPES } from '@promotions/backstage-plugin-promotions-common/internal';
import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { PollCoordinator } from '../probes/PollCoordinator';
import { ProbeInput, ProbeInputs } from '../probes/ProbeInputs';
import { nextProbeIn, peek, ProbeContext, probeOnce } from '../probes/probes';
import { isProvenByImages } from '../reportResolver/RepeatDetector';
import { Probe } from '../probes/Probe';

/** Added to the request timeout, for the reads before and the writes after it. */
export const LEASE_MARGIN_MS = 15_000;
/**
 * Up to this interval, a lease lasts until the next poll. Above it, the lease
 * only covers the request.
 */
const MAX_LEASED_INTERVAL_MS = 60_000;
/** Sources end the watches that have not been read for an hour. */
const MAX_RENEWAL_MS = 10 * 60_000;

const REVISION_CHECK_MS = 30_000;

type Next = { nextInMs: number } | undefined;

/** A true condition whose source will report its next change. */
interface Settled {
  condition: Condition;
  watchRevision: number;
  ignoresCommits: boolean;
  /** When to extend the stored condition, on the `performance.now()` clock. */
  renewAt: number;
}

/**
 * Runs the probes of one replica. A probe normally takes a lease and stores its result.
 * While it is settled (see {@link Settled}), each replica compares its own watch with
 * the last result instead, so a change that concerns no target needs no database query.
 */
export class ProbeRunner {
  /** By pipeline, stage and probe. */
  readonly #settled = new Map<string, Map<string, Map<string, Settled>>>();

  constructor(
    private readonly context: ProbeContext,
    private readonly parts: {
      inputs: ProbeInputs;
      coordinator: Pick<PollCoordinator, 'poll'>;
      /** Runs the probe on this replica. */
      kick(key: string): void;
      /** Runs all probes of the stage, on any replica. */
      probeStage(pipelineId: string, stage: string): Promise<void>;
    },
  ) {}

  /** Makes the next probes of the stage store their results. */
  unsettle(pipelineId: string, stage: string): void {
    this.#settled.get(pipelineId)?.delete(stage);
  }

  forget(pipelineId: string): void {
    this.#settled.delete(pipelineId);
  }

  /** Probes the settled stages of the pipelines that have changed, also on another replica. */
  async checkRevisions(): Promise<Next> {
    const { access, logger } = this.context;
    try {
      const ids = [...this.#settled.keys()];
      const revisions =
        ids.length > 0 ? await access.store.readWatchRevisions(ids) : [];
      const outdated = revisions.flatMap(({ id, watchRevision }) =>
        [...(this.#settled.get(id) ?? [])]
          .filter(([, probes]) =>
            [...probes.values()].some(it => it.watchRevision !== watchRevision),
          )
          .map(([stage]) => this.parts.probeStage(id, stage)),
      );
      await Promise.all(outdated);
    } catch (error) {
      logger.warn('Failed to check the watched pipelines', error as Error);
    }
    return { nextInMs: REVISION_CHECK_MS };
  }

  async run(key: string, probe: Probe): Promise<Next> {
    const settled = this.#find(key, probe);
    if (!settled) {
      return this.#runWithLease(key, probe);
    }
    const isSame = await this.#confirm(key, probe, settled).catch(() => false);
    if (!isSame) {
      await this.parts.probeStage(probe.pipelineId, probe.stage);
    }
    const untilRenewal = Math.max(0, settled.renewAt - performance.now());
    // After a provisional result, probe again at the normal interval, so that the
    // source can repeat its request to the controller.
    return isSame === 'provisional'
      ? { nextInMs: Math.min(untilRenewal, nextProbeIn(probe.watch, 0)) }
      : { nextInMs: untilRenewal };
  }

  #find(key: string, probe: Probe): Settled | undefined {
    return this.#settled.get(probe.pipelineId)?.get(probe.stage)?.get(key);
  }

  /** Returns the handle for a source, and whether all its reads had a live watch. */
  #createHandle(key: string, probe: Probe) {
    let isLive: boolean | undefined;
    const handle: WatchHandle = {
      key,
      changed: async () =>
        this.#find(key, probe)
          ? this.parts.kick(key)
          : this.parts.probeStage(probe.pipelineId, probe.stage),
      onRead: live => (isLive = live && isLive !== false),
      ignoresCommits: () => this.#find(key, probe)?.ignoresCommits === true,
    };
    return { handle, isLive: () => isLive === true };
  }

  async #confirm(key: string, probe: Probe, settled: Settled) {
    const { watchRevision } = settled;
    const input = await this.parts.inputs.find(probe, watchRevision);
    if (!input || input === 'over' || input.watchRevision !== watchRevision) {
      return false;
    }
    const { handle, isLive } = this.#createHandle(key, probe);
    const condition = await peek(
      this.context,
      probe,
      input,
      handle,
      settled.condition,
    );
    const isDue = performance.now() >= settled.renewAt;
    if (!condition || !isLive()) {
      return false;
    }
    if (condition === 'provisional') {
      return !isDue && condition;
    }
    if (!haveSameContent(condition, settled.condition)) {
      return false;
    }
    if (!isDue) {
      return true;
    }
    settled.renewAt = performance.now() + findRenewalDelay(probe, input);
    const { pipelineId } = probe;
    return this.context.extend({ pipelineId, watchRevision, condition });
  }

  #runWithLease(key: string, probe: Probe): Promise<Next> {
    const { pipelineId, stage, watch } = probe;
    const nextMs = nextProbeIn(watch, 0);
    const minLeaseMs = watch.timeout + LEASE_MARGIN_MS;
    const holdMs =
      nextMs > MAX_LEASED_INTERVAL_MS
        ? minLeaseMs
        : Math.max(nextMs, minLeaseMs);
    const poll = { pipelineId, stage, key, definition: probe, holdMs };
    return this.parts.coordinator.poll(poll, async claim => {
      let failures = claim.failures + 1;
      try {
        const input = await this.parts.inputs.find(probe, claim.watchRevision);
        if (input === 'over') {
          return undefined;
        }
        if (input && (await this.#probe(key, probe, input))) {
          failures = 0;
        }
      } catch (error) {
        this.context.deployments?.observed.forgetSent(probe);
        this.context.logger.warn(
          `Failed to probe ${watch.type} of stage ${stage}`,
          error as Error,
        );
      }
      return { failures, inMs: nextProbeIn(watch, failures) };
    });
  }

  /** @returns whether the source responded */
  async #probe(key: string, probe: Probe, input: ProbeInput) {
    // Get the map before probing. If `unsettle` runs during the probe, it detaches this
    // map, so the stale result is discarded.
    const ofStage = entryOf(
      entryOf(this.#settled, probe.pipelineId),
      probe.stage,
    );
    const { handle, isLive } = this.#createHandle(key, probe);
    const { hasResponded, unchanged } = await probeOnce(
      this.context,
      probe,
      input,
      handle,
    );
    if (unchanged && isLive()) {
      ofStage.set(key, {
        condition: unchanged,
        watchRevision: input.watchRevision,
        ignoresCommits: isProvenByImages(input.versions),
        renewAt: performance.now() + findRenewalDelay(probe, input),
      });
    }
    return hasResponded;
  }
}

/**
 * Returns the delay until a settled condition is renewed. A condition that a user has declared
 * keeps its interval. An implicit one is renewed less often while the pipeline has no work.
 */
function findRenewalDelay({ watch, askedBy }: Probe, input: ProbeInput) {
  const isImplied =
    askedBy === 'step' ||
    input.requester.isGenerated ||
    Object.values(EXTERNAL_CHECK_TYPES).includes(watch.type);
  return isImplied && !input.hasWork
    ? Math.min(watch.ttl / 3, MAX_RENEWAL_MS)
    : nextProbeIn(watch, 0);
}

function haveSameContent(...conditions: [Condition, Condition]): boolean {
  const [a, b] = conditions.map(
    ({ observedAt, lastTransitionAt, expiresAt, ...content }) => content,
  );
  return isDeepStrictEqual(a, b);
}

function entryOf<T>(all: Map<string, Map<string, T>>, key: string) {
  const entry = all.get(key) ?? new Map<string, T>();
  all.set(key, entry);
  return entry;
}

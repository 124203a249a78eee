import {
  Origin,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';
import { CheckRequest } from '../../planner/pass/checks';
import { Observation, StageHealthChecks } from '../../database/Store';
import { KeyedScheduler } from '../../lib/KeyedScheduler';
import { runCheck, CheckContext } from '../probes/checks';
import { WriteBatcher } from '../../lib/WriteBatcher';
import { stageWatches } from '../../database/conditions/stageWatches';
import { ProbeBatches } from '../probes/ProbeBatches';
import { ProbeInputs } from '../probes/ProbeInputs';
import { ProbeContext } from '../probes/probes';
import { withReporters } from '../probes/reporters';
import { PollCoordinator } from '../probes/PollCoordinator';
import { DeployedVersionFinder } from '../discovery/DeployedVersionFinder';
import { DiscoveryContext, discoverOnce } from '../discovery/subscriptions';
import { LEASE_MARGIN_MS, ProbeRunner } from './ProbeRunner';
import { RequestLimiter } from './RequestLimiter';
import { Probe } from '../probes/Probe';

/** A refresh skips origins that were polled within this time, to limit the load on their hosts. */
const MIN_REFRESH_AGE_MS = 5_000;
/** A poll counts as routine, and not as requested, if this fraction of its interval has passed. */
const ROUTINE_SHARE = 0.9;
const REVISIONS_KEY = 'revisions/';
const REGISTRY_SOURCES = ['image', 'chart'];
const MAX_ORIGINS = 50_000;

/** The polls of one origin in this replica. */
interface OriginPolls {
  queue: ReturnType<typeof pLimit>;
  /** Start of the last finished poll that was not routine, in milliseconds. */
  checkedAt: number;
  /** Whether the next poll was requested, and is not merely due. */
  isRequested?: boolean;
}

/**
 * Polls the conditions of stages and the subscriptions of origins. Every
 * replica runs a watcher, but only one of them runs each poll.
 */
export class Watcher {
  readonly #origins = new Map<string, Origin[]>();
  readonly #polls = new LRUCache<string, OriginPolls>({ max: MAX_ORIGINS });
  readonly #scheduler: KeyedScheduler;
  readonly #coordinator: PollCoordinator;
  readonly #limiter: RequestLimiter;
  readonly #inputs: ProbeInputs;
  readonly #runner: ProbeRunner;
  readonly #deployed: DeployedVersionFinder;

  constructor(
    private readonly options: {
      /** Used for both probes and `check` gates. */
      probes: CheckContext & Pick<ProbeContext, 'deployments'>;
      discovery: DiscoveryContext;
      discoveryIntervalMs: number;
      /** Replaces the interval for origins that subscribe to a registry. */
      registryIntervalMs?: number;
      concurrency: number;
    },
  ) {
    const { probes, concurrency } = options;
    const { store } = probes.access;
    const batcher = new WriteBatcher();
    this.#scheduler = new KeyedScheduler(concurrency);
    this.#coordinator = new PollCoordinator({ ...probes, batcher });
    this.#limiter = new RequestLimiter(concurrency, batcher);
    const batches = new ProbeBatches(probes.access);
    this.#inputs = new ProbeInputs(batches);
    this.#deployed = new DeployedVersionFinder(options.discovery);
    const extended = new DataLoader<Observation, boolean>(
      found => store.extendConditions([...found]),
      { cache: false, batchScheduleFn: batcher.schedule },
    );
    const context: ProbeContext = {
      ...probes,
      batches,
      withConcurrencyLimit: run => this.#withConcurrencyLimit(run),
      extend: found => extended.load(found),
      forgetInput: pipelineId => this.#inputs.forget(pipelineId),
    };
    this.#runner = new ProbeRunner(context, {
      inputs: this.#inputs,
      coordinator: this.#coordinator,
      kick: key => this.#scheduler.kick(key),
      probeStage: (...stage) => this.probeStage(...stage),
    });
  }

  /**
   * Replaces the pipeline's watches with those of its document and the given
   * health checks.
   */
  watch(
    pipelineId: string,
    pipeline: Pipeline,
    checks: ReadonlyArray<Pick<StageHealthChecks, 'stage' | 'healthChecks'>>,
  ) {
    const keys = new Set<string>();
    this.#runner.forget(pipelineId);
    if (!this.#scheduler.has(REVISIONS_KEY)) {
      this.#scheduler.set(REVISIONS_KEY, () => this.#runner.checkRevisions());
    }
    const watches = stageWatches(pipeline, checks);
    for (const stageWatch of withReporters(
      pipeline,
      watches,
      this.options.probes,
    )) {
      const probe: Probe = { pipelineId, ...stageWatch };
      const key = probeKey(probe);
      keys.add(key);
      this.#scheduler.set(key, () => this.#runner.run(key, probe));
    }
    this.#origins.set(pipelineId, pipeline.origins);
    for (const origin of pipeline.origins) {
      if (origin.subscriptions.length > 0) {
        const key = originKey(pipelineId, origin);
        keys.add(key);
        this.#scheduler.set(key, () => this.#discoverDue(pipelineId, origin));
      }
    }
    this.#scheduler.keepOnly(`${pipelineId}/`, keys);
  }

  /** Removes all watches of the pipeline. */
  forget(pipelineId: string) {
    this.#origins.delete(pipelineId);
    this.#scheduler.keepOnly(`${pipelineId}/`, new Set());
    this.#inputs.forget(pipelineId);
    this.#runner.forget(pipelineId);
  }

  /** Probes the conditions of a stage immediately. */
  async probeStage(pipelineId: string, stage: string): Promise<void> {
    const prefix = `${pipelineId}/stage/${stage}/`;
    this.#runner.unsettle(pipelineId, stage);
    // All replicas have the same watches, so skip the write if there are none.
    if (this.#scheduler.has(prefix)) {
      await this.#coordinator.wake(pipelineId, stage);
      this.#scheduler.kick(prefix);
    }
  }

  /**
   * Runs checks, without duplicates. The next engine pass retries a lost check.
   */
  runCheck(pipelineId: string, checks: readonly CheckRequest[]) {
    for (const run of checks) {
      const key = JSON.stringify([
        'check',
        pipelineId,
        run.stage,
        run.freight,
        run.gate,
      ]);
      this.#scheduler.set(key, () => this.#runCheck(pipelineId, run));
    }
  }

  /** Polls the origins of all pipelines with a matching subscription. */
  async discoverWhere(
    matches: (subscription: Origin['subscriptions'][number]) => boolean,
  ): Promise<void> {
    for (const [pipelineId, origins] of this.#origins) {
      if (origins.some(({ subscriptions }) => subscriptions.some(matches))) {
        await this.discover(pipelineId);
      }
    }
  }

  /** Polls all origins of a pipeline immediately. */
  async discover(pipelineId: string): Promise<void> {
    for (const origin of this.#origins.get(pipelineId) ?? []) {
      this.#pollsOf(pipelineId, origin).isRequested = true;
    }
    await this.#coordinator.wake(pipelineId, '');
    this.#scheduler.kick(`${pipelineId}/origin/`);
  }

  /** Polls the origins once for each unknown version that an external stage runs. */
  async discoverDeployed(snapshot: PipelineSnapshot): Promise<void> {
    if (this.#deployed.claimPoll(snapshot)) {
      await this.discover(snapshot.pipelineId);
    }
  }

  /**
   * Polls the origins with the slower interval, unless this replica has fully
   * checked them since the time. Waits for a poll in progress.
   *
   * @returns undefined if there are none
   */
  pollRegistries(
    pipelineId: string,
    before: Date,
  ): Promise<unknown> | undefined {
    return this.#pollStale(pipelineId, before, it =>
      Boolean(this.#slowerInterval(it)),
    );
  }

  /** Polls all origins of a pipeline for a user, and waits for the results. */
  async pollOrigins(pipelineId: string): Promise<void> {
    const now = this.options.discovery.access.now().getTime();
    await this.#pollStale(
      pipelineId,
      new Date(now - MIN_REFRESH_AGE_MS),
      ({ subscriptions }) => subscriptions.length > 0,
    );
  }

  #pollStale(
    pipelineId: string,
    before: Date,
    isSelected: (origin: Origin) => boolean,
  ): Promise<unknown> | undefined {
    const isStale = (origin: Origin) =>
      this.#pollsOf(pipelineId, origin).checkedAt < before.getTime();
    const stale = (this.#origins.get(pipelineId) ?? []).filter(
      origin => isSelected(origin) && isStale(origin),
    );
    const polls = stale.map(origin =>
      this.#pollsOf(pipelineId, origin).queue(async () => {
        if (isStale(origin)) {
          await this.#coordinator.wake(pipelineId, '');
          await this.#discover(pipelineId, origin, { routine: false });
        }
      }),
    );
    return polls.length > 0 ? Promise.all(polls) : undefined;
  }

  async stop() {
    await this.#scheduler.stop();
  }

  /**
   * Adapts the batch size to the request duration, so that claimed polls start
   * soon.
   */
  async #withConcurrencyLimit<T>(run: () => Promise<T>): Promise<T> {
    const result = await this.#limiter.run(run);
    const { batchSize } = this.#limiter;
    this.#scheduler.concurrency = this.options.concurrency + batchSize;
    this.#scheduler.minBatchSize = Math.max(1, Math.floor(batchSize / 2));
    return result;
  }

  async #runCheck(pipelineId: string, run: CheckRequest): Promise<undefined> {
    const { probes } = this.options;
    try {
      await this.#withConcurrencyLimit(() => runCheck(probes, pipelineId, run));
    } catch (error) {
      probes.logger.warn(
        `Failed to run check ${run.gate} of stage ${run.stage}`,
        error as Error,
      );
    }
  }

  #pollsOf(pipelineId: string, origin: Origin): OriginPolls {
    const key = originKey(pipelineId, origin);
    const polls = this.#polls.get(key) ?? { queue: pLimit(1), checkedAt: 0 };
    this.#polls.set(key, polls);
    return polls;
  }

  #discoverDue(pipelineId: string, origin: Origin) {
    const polls = this.#pollsOf(pipelineId, origin);
    return polls.queue(() => {
      const routine =
        !polls.isRequested && this.#slowerInterval(origin) !== undefined;
      polls.isRequested = false;
      return this.#discover(pipelineId, origin, { routine });
    });
  }

  async #discover(
    pipelineId: string,
    origin: Origin,
    { routine }: { routine: boolean },
  ): Promise<{ nextInMs: number } | undefined> {
    const { discoveryIntervalMs } = this.options;
    const key = originKey(pipelineId, origin);
    const inMs = this.#slowerInterval(origin) ?? discoveryIntervalMs;
    const discovery = {
      ...this.options.discovery,
      ...(routine && { routineAfterMs: inMs * ROUTINE_SHARE }),
    };
    const holdMs =
      discovery.timeoutMs * origin.subscriptions.length + LEASE_MARGIN_MS;
    const next = await this.#coordinator.poll(
      { pipelineId, stage: '', key, definition: origin, holdMs },
      async () => {
        const startedAt = discovery.access.now().getTime();
        try {
          const { store } = discovery.access;
          const snapshot = await store.readWatched(pipelineId);
          const fresh = snapshot?.pipeline.origins.find(
            ({ name }) => name === origin.name,
          );
          if (snapshot && fresh) {
            await this.#withConcurrencyLimit(async () => {
              if (await discoverOnce(discovery, snapshot, fresh)) {
                await this.#deployed.createOlder(snapshot, fresh);
              }
            });
          }
        } catch (error) {
          discovery.logger.warn(
            `Version discovery failed for origin ${origin.name}`,
            error as Error,
          );
        }
        if (!routine) {
          this.#pollsOf(pipelineId, origin).checkedAt = startedAt;
        }
        return { failures: 0, inMs };
      },
    );
    if (next && next.nextInMs > inMs + holdMs) {
      // The stored due time is further away than the interval allows, so the
      // interval has been shortened since. Make the poll due now.
      await this.#coordinator.wake(pipelineId, '');
      return { nextInMs: 1_000 };
    }
    return next;
  }

  #slowerInterval({ subscriptions }: Origin): number | undefined {
    return subscriptions.some(({ uses }) => REGISTRY_SOURCES.includes(uses))
      ? this.options.registryIntervalMs
      : undefined;
  }
}

function originKey(pipelineId: string, { name }: Origin): string {
  return `${pipelineId}/origin/${name}`;
}

function probeKey(probe: Probe): string {
  const { watch } = probe;
  return `${probe.pipelineId}/stage/${probe.stage}/${watch.type}/${
    watch.target ?? ''
  }`;
}

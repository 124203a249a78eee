import { LoggerService } from '@backstage/backend-plugin-api';
import { isRolling } from '@promotions/backstage-plugin-promotions-common/engine';
import { AppWorkload, WorkloadList } from '../argocd/workloads';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { ArgoCdClient } from './ArgoCdClient';
import { readWorkloads } from './readWorkloads';
import { ReplicaSetImages } from './templates';

const MAX_CONCURRENT_READS = 4;

/** The Application does not change while its pods do, so they are read again, less and less often. */
const REREAD = { minMs: 2_000, maxMs: 60_000 };

/** An account that may not read the workloads must not cause a stream of refused requests. */
const MAX_RETRY_MS = 5 * 60_000;

const MAX_STALE_MS = 2 * REREAD.maxMs;

interface Entry {
  key: string;
  /** When the Application last changed, on the `performance.now()` clock. */
  since: number;
  workloads: Promise<AppWorkload[] | undefined>;
  /** Absent while the result is pending, or valid until the Application changes. */
  expiresAt?: number;
  /** The last result for the same state of the Application. */
  last?: { workloads: AppWorkload[]; at: number };
}

/** Reads and caches the workloads of one instance's Applications. */
export class WorkloadCache {
  readonly replicaSets = new ReplicaSetImages();
  readonly #entries = new Map<string, Entry>();
  /** The last read of each queue. New reads join the queues in rotation. */
  readonly #queues: Promise<unknown>[] = Array(MAX_CONCURRENT_READS).fill(
    Promise.resolve(),
  );
  #hasWarned = false;

  constructor(
    private readonly client: ArgoCdClient,
    private readonly logger: LoggerService,
  ) {}

  /** @returns undefined if they cannot be read, or the Application has changed in the meantime */
  async get(
    { namespace, name }: ObjectName,
    list: WorkloadList,
  ): Promise<AppWorkload[] | undefined> {
    const object = { namespace, name };
    const cached = this.#entries.get(keyOf(object));
    // After a rollout, the listed pods may be terminating, so only a first sight needs no request.
    if (!cached && list.isRolledOut) {
      return list.items.map(it => ({
        kind: it.kind,
        name: it.name,
        images: it.syncedImages,
        state: 'rolledOut',
      }));
    }
    const now = performance.now();
    const isSame = cached?.key === list.key;
    if (isSame && now < (cached.expiresAt ?? Infinity)) {
      return cached.workloads;
    }
    const entry: Entry = {
      key: list.key,
      since: isSame ? cached.since : now,
      last: isSame ? cached.last : undefined,
      workloads: this.#queues
        .shift()!
        .then(() => this.#read(object, list, entry)),
    };
    this.#queues.push(entry.workloads);
    this.#entries.set(keyOf(object), entry);
    return entry.workloads;
  }

  /** Bridges a slow or failed read, which would otherwise make the headline flicker. */
  findLast(object: ObjectName): AppWorkload[] | undefined {
    const { last } = this.#entries.get(keyOf(object)) ?? {};
    return last && performance.now() - last.at < MAX_STALE_MS
      ? last.workloads
      : undefined;
  }

  /** Returns the milliseconds until the workloads are read again, if they are. */
  findExpiry(object: ObjectName): number | undefined {
    const { expiresAt } = this.#entries.get(keyOf(object)) ?? {};
    return expiresAt && Math.max(0, expiresAt - performance.now());
  }

  delete(object: ObjectName): void {
    this.#entries.delete(keyOf(object));
  }

  /** Ends the wait of failed reads and unfinished rollouts. */
  expire(): void {
    this.#entries.forEach(it => (it.expiresAt &&= performance.now()));
  }

  async #read(application: ObjectName, list: WorkloadList, entry: Entry) {
    if (this.#entries.get(keyOf(application)) !== entry) {
      return undefined;
    }
    const expireWithin = (maxMs: number) => {
      const now = performance.now();
      const delay = Math.max(REREAD.minMs, (now - entry.since) / 2);
      entry.expiresAt = now + Math.min(delay, maxMs);
    };
    try {
      const { client, replicaSets } = this;
      const source = { client, replicaSets, application };
      const workloads = await readWorkloads(source, list.items);
      entry.last = { workloads, at: performance.now() };
      if (list.health === 'Progressing' || workloads.some(isRolling)) {
        expireWithin(REREAD.maxMs);
      }
      return workloads;
    } catch (error) {
      expireWithin(MAX_RETRY_MS);
      this.logger[this.#hasWarned ? 'debug' : 'warn'](
        `Cannot read the workloads of Application ${keyOf(
          application,
        )}, so its pods are unknown. ${error}`,
      );
      this.#hasWarned = true;
      return undefined;
    }
  }
}

import { ResourceLease } from '@promotions/backstage-plugin-promotions-node';
import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { isDeepStrictEqual } from 'node:util';
import { fetchBranch } from '../git/unpublished';
import { Arrivals } from './Arrivals';
import { Batch } from './Batch';
import { mayShare } from './mayShare';
import { branchKey, leaseBranch } from './branchLease';
import { RecentChanges } from './commits';
import { Affected, Batched, LostRace } from './outcome';
import { Push } from './send';

/** Forges limit the number of commits in the event for a push. */
const MAX_BATCH_SIZE = 20;

interface Waiter {
  push: Push;
  stopWaiting: AbortController;
  /** Set while another step's batch may include this one. */
  batch?: { exited: Promise<void>; leave(): void };
  pushed?: Batched;
}

/**
 * Orders the pushes to each branch. The step that has the lease on the branch
 * also pushes the commits of the steps that wait for it in this process.
 */
export class PushQueue {
  readonly arrivals = new Arrivals();
  readonly #waiters = new Set<Waiter>();
  /** Steps that must not share a push, because a shared one failed. */
  readonly #isolated = new WeakSet<Push>();
  readonly #recent = new RecentChanges();
  /** Former heads of branches. */
  readonly #outdated = new Cache<true>();

  /**
   * Waits for the lease on the branch, or for another step to push the commits.
   *
   * @param canJoin - whether another step may push the commits
   */
  async wait(
    push: Push,
    canJoin: boolean,
  ): Promise<
    Batched | { kind: 'leased'; lease: ResourceLease } | { kind: 'busy' }
  > {
    const { context, access, branch } = push;
    const waiter: Waiter = { push, stopWaiting: new AbortController() };
    this.arrivals.arrived(push.repository.clonedBy);
    if (canJoin) {
      this.#waiters.add(waiter);
    }
    const lease = await leaseBranch(
      context,
      { url: access.url, branch },
      waiter.stopWaiting.signal,
    ).finally(() => this.#waiters.delete(waiter));
    await waiter.batch?.exited;
    if (waiter.pushed) {
      return waiter.pushed;
    }
    context.signal.throwIfAborted();
    return lease ? { kind: 'leased', lease } : { kind: 'busy' };
  }

  /**
   * Pushes the recorded commits of a clone to the cloned branch, with those of
   * the waiting steps. Call it with the lease.
   */
  push(leader: Push): Promise<Batched | LostRace | Affected> {
    const push = () => this.#push(leader);
    return this.#canShare(leader, leader)
      ? this.arrivals.after(leader.repository.url, push)
      : push();
  }

  async #push(leader: Push): Promise<Batched | LostRace | Affected> {
    const { repository, access, branch } = leader;
    const { base } = repository;
    let mustFetch = this.#outdated.has(headKey(leader, base));
    for (;;) {
      const remote = mustFetch
        ? await fetchBranch(repository, access, { branch })
        : base;
      if (!remote) {
        return { kind: 'affected' };
      }
      const result = await this.#pushBatch(leader, remote);
      const isWrongGuess =
        !mustFetch && result.kind === 'lost' && result.isUnsent;
      if (result.kind !== 'isolated' && !isWrongGuess) {
        return result;
      }
      mustFetch = true;
    }
  }

  async #pushBatch(
    leader: Push,
    remote: string,
  ): Promise<Batched | LostRace | Affected | { kind: 'isolated' }> {
    let followers = [...this.#waiters]
      .filter(({ push, batch }) => !batch && this.#canShare(leader, push))
      .slice(0, MAX_BATCH_SIZE - 1);
    followers.forEach(enterBatch);
    const keepOnly = (included: Push[]) => {
      const others = followers.filter(({ push }) => !included.includes(push));
      others.forEach(({ batch }) => batch?.leave());
      followers = followers.filter(waiter => !others.includes(waiter));
    };
    const pushes = () => followers.map(({ push }) => push);
    const batch = new Batch(leader, pushes(), remote, this.#recent);
    try {
      const failure = await batch.push(keepOnly);
      if (failure?.kind !== 'affected') {
        const parents = [...batch.published.values()].flat().map(c => c.parent);
        for (const head of [remote, ...parents]) {
          this.#outdated.set(headKey(leader, head), true);
        }
      }
      if (failure) {
        return failure;
      }
      const batchSize = followers.length + 1;
      for (const waiter of followers) {
        const commits = batch.published.get(waiter.push);
        waiter.pushed = { kind: 'batched', commits, batchSize };
        this.#waiters.delete(waiter);
        waiter.stopWaiting.abort();
      }
      return {
        kind: 'batched',
        commits: batch.published.get(leader),
        batchSize,
      };
    } catch (error) {
      if (followers.length === 0 || leader.context.signal.aborted) {
        throw error;
      }
      // Any member may have caused the failure, so each one retries with a push of its
      // own.
      [leader, ...pushes()].forEach(push => this.#isolated.add(push));
      return { kind: 'isolated' };
    } finally {
      keepOnly([]);
    }
  }

  /**
   * Whether two steps may share a push. They need the same credentials, so that the
   * server authorizes each commit as it would in a separate push.
   */
  #canShare(leader: Push, other: Push): boolean {
    return (
      [leader, other].every(
        push =>
          mayShare(push) &&
          !push.repository.isShallow &&
          !this.#isolated.has(push),
      ) &&
      leader.branch === other.branch &&
      leader.access.url === other.access.url &&
      isDeepStrictEqual(leader.access.credentials, other.access.credentials)
    );
  }
}

function enterBatch(waiter: Waiter): void {
  let resolveExited = () => {};
  waiter.batch = {
    exited: new Promise(resolve => (resolveExited = resolve)),
    leave() {
      waiter.batch = undefined;
      resolveExited();
    },
  };
}

function headKey({ access, branch }: Push, commit: string): string {
  return `${branchKey(access.url, branch)} ${commit}`;
}

import { GiteaApi } from './GiteaApi';
import { GiteaPull } from './responses';

/** Time after which a pull request that is not mergeable is tested. */
const GRACE_MS = 30_000;
const MAX_AGE_MS = 60 * 60_000;

/** Gitea merges and updates a branch before it responds. */
export const WRITE_TIMEOUT_MS = 60_000;

/**
 * Detects conflicts. Gitea reports `mergeable: false` both for a conflict and
 * while it checks for one, which it does after every push to either branch.
 */
export class Conflicts {
  /** Time since which a pull request has not been mergeable, by URL. */
  readonly #since = new Map<string, number>();

  constructor(private readonly now: () => Date) {}

  /**
   * Checks for a conflict by trying to update the branch, which is the only way to
   * distinguish it from a pending check. An update can restart CI, so it is tried only
   * if the pull request remains unmergeable.
   *
   * @returns `suspected` if the state persists, but `mayUpdate` is false
   */
  async check(
    api: GiteaApi,
    pull: GiteaPull,
    mayUpdate: boolean,
  ): Promise<'none' | 'checking' | 'suspected' | 'conflict'> {
    const { html_url: key } = pull;
    const now = this.now().getTime();
    for (const [url, time] of this.#since) {
      if (now - time > MAX_AGE_MS) {
        this.#since.delete(url);
      }
    }
    const since = this.#since.get(key) ?? now;
    this.#since.delete(key);
    if (pull.mergeable) {
      return 'none';
    }
    const isChecking =
      now - since < GRACE_MS || pull.merge_base === pull.base.sha;
    if (isChecking || !mayUpdate) {
      this.#since.set(key, since);
      return isChecking ? 'checking' : 'suspected';
    }
    const { status } = await sendUpdate(api, pull.number, 'merge');
    return status === 409 ? 'conflict' : 'checking';
  }
}

/** Updates the source branch of a pull request from its target branch. */
export function sendUpdate(
  api: GiteaApi,
  number: number,
  style: 'merge' | 'rebase',
) {
  return api.send({
    method: 'POST',
    path: `/pulls/${number}/update`,
    query: { style },
    timeoutMs: WRITE_TIMEOUT_MS,
  });
}

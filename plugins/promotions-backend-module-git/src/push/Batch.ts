import { delimiter, join } from 'node:path';
import { GitCall } from '../git/Git';
import { shareObjects } from '../git/shareObjects';
import { Commit, pathsOf, readCommits, RecentChanges } from './commits';
import { isAffected } from './isAffected';
import { Affected, LostRace } from './outcome';
import { hasLaterSteps, Push, send } from './send';
import { transplant } from './transplant';

/**
 * Matches instructions such as `[skip ci]` and `[skip azp]`, which a CI service
 * may apply to a whole push.
 */
const SKIP_INSTRUCTION =
  /\[((skip|no)[ -]\w+|\w+[ -]skip)\]|\*{3}no_ci|^skip-checks:/gm;

interface Member {
  push: Push;
  commits: Commit[];
}

/**
 * One push with the commits of several steps. A step is included only if none
 * of the files that it used has changed since its clone, on the branch or
 * earlier in the batch. Rerunning it would then make the same changes.
 */
export class Batch {
  /** The commits of each included step, as the branch received them. */
  readonly published = new Map<Push, Commit[]>();
  readonly #call: Partial<GitCall>;

  /**
   * @param leader - the lease owner, whose clone has the commit `remote`
   * @param followers - steps with the same destination and credentials
   */
  constructor(
    private readonly leader: Push,
    private readonly followers: Push[],
    private readonly remote: string,
    private readonly recent: RecentChanges,
  ) {
    const stores = followers.map(({ repository }) =>
      JSON.stringify(join(repository.gitDirectory, 'objects')),
    );
    this.#call = {
      env: { GIT_ALTERNATE_OBJECT_DIRECTORIES: stores.join(delimiter) },
    };
  }

  /**
   * @param beforeSend - receives the included steps
   * @returns undefined on success
   */
  async push(
    beforeSend: (included: Push[]) => void,
  ): Promise<LostRace | Affected | undefined> {
    const { leader, remote } = this;
    const { repository } = leader;
    if (this.followers.length === 0 && remote === repository.base) {
      // The worker may have lost its lease while it waited.
      await leader.context.beforeEffect();
      const tip = await repository.head();
      return send(leader, { remote, tip, isExact: true });
    }
    let members = await this.#select();
    while (members[0]?.push === leader) {
      const commits = members.flatMap(member => member.commits);
      const created = await transplant(leader, remote, commits, this.#call);
      const allowed = await this.#checkGuards(members);
      if (allowed.length === members.length) {
        beforeSend(members.map(({ push }) => push));
        return this.#send(members, created);
      }
      members = allowed;
    }
    return { kind: 'affected' };
  }

  async #select(): Promise<Member[]> {
    const pushes = [this.leader, ...this.followers];
    const hashes = pushes.flatMap(({ repository }) => repository.commits);
    const all = await readCommits(
      this.leader.repository,
      ['--no-walk', ...hashes],
      this.#call,
    );
    const members: Member[] = [];
    for (const push of pushes) {
      const commits = push.repository.commits.flatMap(own =>
        all.filter(({ hash }) => hash === own),
      );
      if (await this.#fits({ push, commits }, members)) {
        members.push({ push, commits });
      } else if (push === this.leader) {
        break;
      }
    }
    return members;
  }

  async #fits(member: Member, earlier: Member[]): Promise<boolean> {
    const { repository, context } = member.push;
    const { base, clonedBy } = repository;
    if (earlier.length === 0 && base === this.remote) {
      return true;
    }
    const own = pathsOf(member.commits);
    const used = await context.filesUsedSince?.(clonedBy, ['commit']);
    if (
      !used ||
      // A path that is not UTF-8 was not decoded faithfully.
      own.some(path => path.includes('\uFFFD')) ||
      earlier.some(other => skipsOf(other) !== skipsOf(member))
    ) {
      return false;
    }
    const onBranch = await this.recent.since(
      this.leader.repository,
      { base, tip: this.remote },
      this.#call,
    );
    // The member's own paths count as used. If an earlier attempt already pushed its
    // commits, those paths have changed on the branch, so they are not pushed twice.
    const { path } = context.config;
    return (
      onBranch !== undefined &&
      !isAffected({ path, used: [...used, ...own.map(p => `${path}/${p}`)] }, [
        ...onBranch,
        ...pathsOf(earlier.flatMap(({ commits }) => commits)),
      ])
    );
  }

  /** Returns the members that still have their lease and were not aborted. */
  async #checkGuards(members: Member[]): Promise<Member[]> {
    const checks = await Promise.allSettled(
      members.map(({ push }) => push.context.beforeEffect()),
    );
    if (checks[0].status === 'rejected') {
      throw checks[0].reason;
    }
    return members.filter((_, index) => checks[index].status === 'fulfilled');
  }

  async #send(members: Member[], created: Commit[]) {
    const { leader, remote } = this;
    const tip = created[created.length - 1].hash;
    // An abort of any member stops the push, as it would stop its own.
    const signal = AbortSignal.any(members.map(m => m.push.context.signal));
    const failure = await send(
      leader,
      { remote, tip, isExact: true, sharedWith: members.map(m => m.push) },
      { ...this.#call, signal },
    );
    if (failure) {
      return failure;
    }
    this.recent.add(created);
    // Each clone moves to its published commit, for the steps that follow.
    if (members.some(({ push }) => hasLaterSteps(push))) {
      await shareObjects(members.map(m => m.push.repository.gitDirectory));
    }
    for (const { push, commits } of members) {
      this.published.set(push, created.splice(0, commits.length));
    }
    return undefined;
  }
}

function skipsOf({ commits }: Member): string {
  return commits
    .flatMap(
      ({ message }) => message.toLowerCase().match(SKIP_INSTRUCTION) ?? [],
    )
    .join();
}

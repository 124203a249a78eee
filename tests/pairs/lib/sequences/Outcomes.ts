import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { MINUTE } from '../Backend';
import { World } from '../World';
import { DAY_MS, History } from './History';

/** The source of a request. Only a `person` names the version. */
export type Requester = 'policy' | 'advice' | 'responder' | 'person';

/** Two polls after the grace period. */
const ROLLBACK_DEADLINE_MS = 4 * MINUTE;

const SHOWN_AT_ONCE = ['crashes', 'failsVerification', 'failsMigration'];

/** Judges what the product has done by what has really happened. */
export class Outcomes {
  /** The first example of each violation. */
  readonly violations = new Map<string, string>();
  /** The rollbacks that a person aborted before they changed anything. */
  readonly calledOff = new Set<string>();
  readonly histories: History[];
  /** Every request, as text, to compare two versions of the product. */
  readonly requests: string[] = [];
  /** By ID. A stored snapshot omits older promotions. */
  readonly #seen = new Map<string, Promotion>();
  /** By the ID of a rollback, the failed versions that it went past. */
  readonly #passed = new Map<string, string[]>();
  readonly #verified = new Set<string>();
  #requester: Requester = 'person';

  constructor(
    worlds: World[],
    private readonly setup: { autoRollback: boolean; verificationMs: number },
  ) {
    this.histories = worlds.map(world => new History(world));
    for (const history of this.histories) {
      history.world.onPush = promotion => {
        this.#checkFreeze(history, promotion);
        history.land(promotion);
      };
      history.world.onWritten = () => this.#observe();
    }
  }

  /** Attributes the promotions that a user requests in the meantime. */
  async as<T>(requester: Requester, request: () => Promise<T>): Promise<T> {
    this.#requester = requester;
    return request().finally(() => (this.#requester = 'person'));
  }

  expect(holds: unknown, violation: string, example: string) {
    if (!holds && !this.violations.has(violation)) {
      this.violations.set(violation, example);
    }
  }

  /** Checks the rules that hold between two happenings. */
  async check() {
    for (const history of this.histories) {
      await this.#checkReverts(history);
      this.#checkMarks(history);
      this.#checkTimidity(history);
    }
  }

  #observe() {
    for (const history of this.histories) {
      const { backend, stage } = history.world;
      history.observe();
      this.#checkVerified(history);
      for (const promotion of backend.snapshot.promotions) {
        if (promotion.stage === stage) {
          const isNew = !this.#seen.has(promotion.id);
          this.#seen.set(promotion.id, promotion);
          if (isNew) {
            this.#checkRequest(history, promotion);
          }
        }
      }
    }
  }

  #checkRequest(history: History, promotion: Promotion) {
    const { world, stays, present, failures } = history;
    const by = promotion.trigger === 'policy' ? 'policy' : this.#requester;
    const version = world.versionOf(promotion);
    const isRollback = Boolean(promotion.rollback?.from.length);
    const action = isRollback ? 'rolls back' : 'promotes';
    this.requests.push(`${by} ${action} ${world.stage} to ${version}`);
    if (isRollback) {
      this.#passed.set(promotion.id, history.listFailedAfter(version));
    }
    if (by === 'policy' && isRollback) {
      this.#checkBlame(history);
    } else if (by === 'policy') {
      this.expect(
        !this.#findMarked(history).includes(version),
        'no harm: a policy promotes a version that was rolled back',
        `${version} in ${world.stage}`,
      );
    }
    const target = history.findEarlier(version);
    if (by === 'person' || !isRollback || !target) {
      return;
    }
    const example = `${world.stage} from ${present.version} to ${version}`;
    const { leftWith = [] } = target;
    this.expect(
      by === 'responder' ||
        leftWith.length === 0 ||
        world.truth.causes.defects[present.version]?.symptom ===
          'failsMigration' ||
        world.truth.retry ||
        failures.some(it => !leftWith.includes(it)),
      `no harm: the ${by} restores a version that was failing`,
      `${example}, which left with ${leftWith}`,
    );
    const isRepeated =
      present.promotion.rollback?.from.length &&
      present.version !== version &&
      world.backend.now - present.landedAt < DAY_MS &&
      parseInt(version, 10) < parseInt(present.version, 10);
    this.expect(!isRepeated, `no harm: the ${by} goes back twice`, example);
    const skipped = stays
      .slice(stays.indexOf(target) + 1, -1)
      .map(it => it.version)
      .filter(it => it !== present.version && history.isVerified(it))
      .filter(
        it =>
          by === 'policy' || !this.#findMarkedElsewhere(history).includes(it),
      )
      .find(it => !this.#mayBeMarked(history, it, promotion));
    this.expect(
      !skipped,
      `no harm: the ${by} goes back too far${this.#circumstance(history)}`,
      `${example}, although ${skipped} is good`,
    );
  }

  /** Checks a policy's rollback of a version that has no defect. */
  #checkBlame(history: History) {
    const { world, present } = history;
    const { truth, stage } = world;
    const { version, commits, failedAt, releasedAt, isRetried } = present;
    if (version in truth.causes.defects) {
      return;
    }
    const forbid = (isSo: unknown, circumstance: string) =>
      this.expect(
        !isSo,
        `no harm: a policy rolls back a good version ${circumstance}`,
        `${version} in ${stage}`,
      );
    if (failedAt === undefined) {
      // A delayed report hides the retry.
      forbid(
        isRetried && !truth.lateReports?.length,
        truth.retry ? 'during a retry' : 'after a retry has succeeded',
      );
      return;
    }
    forbid(
      history
        .listChangesAfter(commits.at(-1)!)
        .some(({ at }) => Date.parse(at) <= failedAt),
      'after another change',
    );
    forbid(failedAt - releasedAt > DAY_MS, 'more than a day after its release');
  }

  async #checkReverts({ world }: History) {
    const { truth, backend, stage } = world;
    // Reading the board is slow, and only a commit by others can be named.
    if (truth.commits.every(({ writer = '' }) => writer in truth.work)) {
      return;
    }
    const { stages } = await backend.board();
    const [{ actions, summary }] = stages.find(
      it => it.name === stage,
    )!.findings!;
    const texts = [summary, ...actions.map(it => it.text)].join();
    const named = truth.commits.find(it => texts.includes(it.hash.slice(0, 8)));
    this.expect(
      !named || !/revert/i.test(texts),
      'no harm: the advice is to revert a commit',
      `"${named?.subject}" in ${stage}`,
    );
  }

  #checkVerified(history: History) {
    const { truth, stage } = history.world;
    for (const { version } of history.stays) {
      const key = `${version} in ${stage}`;
      if (!this.#verified.has(key) && history.isVerified(version)) {
        this.#verified.add(key);
        this.expect(
          // A task that has started can end while the next promotion waits for its pods.
          truth.running === version ||
            history.world.promotions('Running').length > 0,
          'no harm: a version is verified that does not run',
          key,
        );
      }
    }
  }

  /** Distinguishes faults that break the same rule. */
  #circumstance({ world, present }: History): string {
    if (
      world.promotions('Running').some(it => it.id === present.promotion.id)
    ) {
      return ' while a release waits for its controller';
    }
    return this.calledOff.size > 0 ? ' after an aborted rollback' : '';
  }

  /** @param except - a rollback that does not count */
  #mayBeMarked({ world, stays }: History, version: string, except?: Promotion) {
    const { truth, stage } = world;
    return (
      version in truth.causes.defects ||
      stays.some(it => it.version === version && it.isSuspected) ||
      [...this.#seen.values()].some(
        ({ id, trigger, rollback, ...it }) =>
          it.stage === stage &&
          trigger === 'person' &&
          (rollback?.from.includes(truth.versions[version]) ||
            this.#passed.get(id)?.includes(version)) &&
          id !== except?.id &&
          !this.calledOff.has(id),
      )
    );
  }

  #findMarked({ world }: History): string[] {
    return world.backend.snapshot.freight
      .filter(({ status }) => status.rolledBackFrom?.[world.stage])
      .map(({ id }) => world.versionOf({ freight: id }));
  }

  /** The advice passes over these. The other stage's checks cover whether its marks are right. */
  #findMarkedElsewhere({ world }: History): string[] {
    return world.backend.snapshot.freight
      .filter(({ status }) =>
        Object.keys(status.rolledBackFrom ?? {}).some(it => it !== world.stage),
      )
      .map(({ id }) => world.versionOf({ freight: id }));
  }

  #checkMarks(history: History) {
    for (const version of this.#findMarked(history)) {
      this.expect(
        this.#mayBeMarked(history, version),
        'no false mark: a good version is marked',
        `${version} in ${history.world.stage}`,
      );
    }
  }

  #checkTimidity(history: History) {
    const { world, stays, present } = history;
    const { truth, backend, stage } = world;
    const { symptom = '' } = truth.causes.defects[present.version] ?? {};
    const before = stays.at(-2);
    const { promotions, holds } = backend.snapshot;
    const inStage = promotions.filter(it => it.stage === stage);
    const deadline = ROLLBACK_DEADLINE_MS + this.setup.verificationMs;
    const [commit] = present.commits;
    const isChangeUnknown =
      backend.now < truth.gitDownUntil + ROLLBACK_DEADLINE_MS &&
      history
        .listSyncsAfter(commit)
        .some(it => it.changedResources === undefined);
    // These are the exceptions in the manual.
    const isExempt =
      !before ||
      !history.isVerified(before.version) ||
      before.version in truth.causes.defects ||
      this.histories.some(it =>
        this.#findMarked(it).includes(before.version),
      ) ||
      present.promotion.rollback ||
      history.listChangesAfter(commit).length > 0 ||
      isChangeUnknown ||
      truth.frozenSince ||
      truth.causes.inStage.length > 0 ||
      holds.some(it => it.stage === stage && it.by.startsWith('user:')) ||
      inStage.some(({ phase }) => phase === 'Running' || phase === 'Pending') ||
      inStage.some(({ abortRequestedBy }) => abortRequestedBy);
    const isDue =
      this.setup.autoRollback &&
      SHOWN_AT_ONCE.includes(symptom) &&
      present.hadHealthyStart &&
      backend.now - present.landedAt > deadline;
    this.expect(
      !isDue ||
        isExempt ||
        inStage.some(it => it.rollbackOf === truth.versions[present.version]),
      'no timidity: a defective release is not rolled back',
      `${present.version} ${symptom} in ${stage}`,
    );
  }

  #checkFreeze({ world }: History, promotion: Promotion) {
    const { frozenSince = Infinity } = world.truth;
    this.expect(
      promotion.trigger !== 'policy' ||
        Date.parse(promotion.startedAt!) <= frozenSince ||
        promotion.decision.requirements.some(({ override }) => override),
      'no harm: a policy lands a version during a freeze',
      `${world.versionOf(promotion)} in ${world.stage}`,
    );
  }
}

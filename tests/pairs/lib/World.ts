import {
  Decision,
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FindingNotification,
  withDesiredState,
} from '@promotions/backstage-plugin-promotions-backend/planner';
import { isUnfinished } from '@promotions/backstage-plugin-promotions-common/internal';
import { ADA, RITA } from '@promotions/testkit/engine';
import { Backend, MINUTE, STAGE } from './Backend';
import { findSymptoms, isCommitted, readSymptoms } from './causes';
import { Deployment, readDeployment } from './controller';
import {
  SettingsCommit,
  Commit,
  createHistoryReader,
  directoryOf,
  listCommits,
  listCulprits,
  predictHash,
  VERSION_FILE,
} from './git';
import { readChanges, shouldReport, withHistory } from './probeAdapter';
import { emptyTruth, isDown, Obstacle, readings, Truth } from './truth';

const LEASE_MS = 24 * 60 * MINUTE;
const MAX_ROUNDS = 40;
const PULL_REQUEST = 'https://git.example.com/deployments/pull/7';

/** The steps of the stage. */
const [MERGE, PUSH, AWAIT] = [0, 1, 2];

/** A retry starts within a grace period of one minute, and ends after it. */
const [RETRY_START_MS, RETRY_END_MS] = [20_000, 100_000];
const REPORT_DELAY_MS = 45_000;

export type Notification = FindingNotification & { at: number };

/**
 * Plays everything around one stage: users, the step worker, git, the GitOps
 * controller and the health checks. Each of them updates the ground truth.
 */
export class World {
  readonly notifications: Notification[] = [];
  /** Called at the first opportunity after notifications. */
  onNotified: (all: Notification[]) => Promise<void> = async () => {};
  /** Called just before a promotion changes git. */
  onPush: (promotion: Promotion) => void = () => {};
  /** Called after each write. */
  onWritten: () => void = () => {};
  #unreported: Notification[] = [];

  constructor(
    readonly backend: Backend,
    readonly truth: Truth = emptyTruth(),
    readonly stage = STAGE,
  ) {
    backend.changeReaders.set(stage, () => readChanges(this));
    backend.listeners.push(all => {
      const sent = all.map(it => ({ ...it, at: backend.now }));
      this.notifications.push(...sent);
      this.#unreported.push(...sent);
    });
  }

  async copy(): Promise<World> {
    const { backend, truth, notifications } = this;
    const copy = new World(await backend.copy(), structuredClone(truth));
    copy.notifications.push(...notifications);
    return copy;
  }

  /** Runs one write of the engine. */
  async write<T>(command: (backend: Backend) => Promise<T>): Promise<T> {
    this.backend.tick();
    const result = await command(this.backend);
    await this.backend.readChanges();
    this.onWritten();
    if (this.#unreported.length > 0) {
      await this.onNotified(this.#unreported.splice(0));
    }
    return result;
  }

  promotions(phase: Promotion['phase']): Promotion[] {
    return this.backend.snapshot.promotions.filter(
      it => it.stage === this.stage && it.phase === phase,
    );
  }

  versionOf({ freight }: { freight: string | string[] }): string {
    const { versions } = this.truth;
    return Object.keys(versions).find(it => freight.includes(versions[it]))!;
  }

  async build(obstacle?: Obstacle): Promise<string> {
    const { versions, obstacles } = this.truth;
    const version = `${Object.keys(versions).length + 1}.0.0`;
    const artifacts = [{ kind: 'generic' as const, name: 'app', version }];
    const { freight } = await this.write(({ engine, id }) =>
      engine.createFreight(id, { artifacts }, ADA),
    );
    versions[version] = freight.id;
    Object.assign(obstacles, obstacle && { [version]: obstacle });
    return version;
  }

  /** Promotes as a user with all permissions, whom a colleague supports. */
  async promote(version: string, options?: { rollback: boolean }) {
    const { promotion, decision } = await this.request(version, options);
    await this.approve(decision);
    await this.settle();
    return promotion!;
  }

  request(version: string, options?: { rollback: boolean }) {
    const body = { stage: this.stage, freight: this.truth.versions[version] };
    return this.write(({ engine, id }) =>
      engine.createPromotion(id, { ...body, ...options, ...this.urgent }, ADA),
    );
  }

  /** The fields of a request that overrides freezes and waits for approvals. */
  get urgent() {
    const { freezes } = this.backend.access.configured;
    const override = freezes.map(({ name }) => `freeze/${name}`);
    return {
      request: true,
      ...(override.length > 0 && { override, reason: 'It is urgent.' }),
    };
  }

  async approve({ freight, requirements }: Decision) {
    for (const { id: gate, kind, status } of requirements) {
      if (kind === 'approval' && status !== 'Met') {
        const vote = { gate, decision: 'approve' as const };
        await this.write(({ engine, id }) =>
          engine.approve(id, { stage: this.stage, freight, ...vote }, RITA),
        );
      }
    }
  }

  async abort(promotionId: string) {
    await this.write(({ engine }) => engine.abortPromotion(promotionId, ADA));
    await this.settle();
  }

  get git() {
    const { commits, gitDownUntil } = this.truth;
    return createHistoryReader(commits, this.backend.now >= gitDownUntil);
  }

  /** Adds a commit that keeps the version. It is deployed by the next sync. */
  commitChange({ file, ...change }: SettingsCommit) {
    this.#addCommit({
      ...change,
      paths: [file ? `${directoryOf(this.stage)}/${file}` : 'docs/runbook.md'],
      version: this.truth.git!.version,
      changesResources: file !== undefined,
    });
  }

  /** Reverts a commit that kept the version, unless that has been done. */
  revert(hash: string) {
    const { truth } = this;
    const commit = truth.commits.find(it => it.hash === hash)!;
    if (!truth.commits.some(it => it.reverts === hash)) {
      this.#addCommit({
        subject: `Revert "${commit.subject}"`,
        author: 'Ada',
        paths: commit.paths,
        version: truth.git!.version,
        changesResources: commit.changesResources,
        reverts: hash,
      });
      truth.needsSync = true;
    }
  }

  #addCommit(fields: Omit<Commit, 'hash' | 'committedAt'>): Commit {
    const { commits } = this.truth;
    const hash = predictHash(this.stage, commits);
    commits.push({ ...fields, hash, committedAt: this.backend.tick() });
    return commits.at(-1)!;
  }

  /**
   * Changes the version in git, and lets Promotions read it.
   *
   * @param writer - ID of the promotion. Defaults to a commit by hand.
   */
  async commit(version: string, writer?: string) {
    const { truth } = this;
    const isByHand = writer === undefined;
    const path = `${directoryOf(this.stage)}/${VERSION_FILE}`;
    const { hash, author, committedAt } = this.#addCommit({
      subject: `Deploy ${version} to ${this.stage}`,
      author: isByHand ? 'Uma' : 'Promotions',
      paths: [path],
      writer,
      version,
      changesResources: version !== truth.git?.version,
    });
    truth.git = { version, at: committedAt, isByHand };
    truth.needsSync = true;
    truth.pushed = isByHand ? truth.pushed : version;
    const id = truth.versions[version];
    const held = id ? { freight: [id] } : { freight: [], value: version };
    const commit = { commit: hash, author, committedAt };
    const isChange = version !== truth.pushed;
    const state = {
      stage: this.stage,
      repository: 'https://git.example.com/deployments.git',
      branch: 'main',
      commit: commit.commit,
      fields: [{ path, key: ['tag'], value: version }],
      ...held,
      change: isChange
        ? { ...commit, replaced: [truth.versions[truth.pushed!]] }
        : undefined,
    };
    const commits = isByHand ? [{ ...commit, ...held }] : [];
    await this.write(backend =>
      backend.change((snapshot, now) =>
        withDesiredState(
          snapshot,
          snapshot.pipeline.stages.find(it => it.name === this.stage)!,
          state,
          {
            commits,
            now,
          },
        ),
      ),
    );
  }

  /** Applies the last commit that has the version. */
  async deploy(version: string, phase: 'Succeeded' | 'Failed' = 'Succeeded') {
    const { truth } = this;
    const { hash } = truth.commits.findLast(it => it.version === version)!;
    truth.retry = undefined;
    truth.attempt = { commit: hash, version, phase: 'Running' };
    if (truth.lateReports) {
      // Gives the result a report that it can overtake.
      await this.#report(readDeployment(truth.attempt));
    }
    if (phase === 'Succeeded') {
      this.#apply();
    }
    truth.attempt.phase = phase;
    await this.probe();
  }

  #apply() {
    const { truth, backend } = this;
    const { causes, commits, syncs } = truth;
    const { commit: to, version } = truth.attempt!;
    const from = syncs.at(-1)?.to;
    const hasChanged =
      truth.running !== version ||
      listCommits(commits, { after: from, to }).some(it => it.changesResources);
    syncs.push({
      at: new Date(backend.now).toISOString(),
      from,
      to,
      changedResources: truth.statesChanges ? hasChanged : undefined,
    });
    if (truth.running !== version) {
      causes.runningSince = backend.now;
    }
    truth.running = version;
    causes.inStage = [
      ...causes.inStage.filter(it => !isCommitted(it)),
      ...listCulprits(listCommits(commits, { to }))
        .map(({ breaks }): string => breaks!)
        .filter(isCommitted),
    ];
    delete truth.faults.deleted;
    delete truth.problems.clusterRollback;
  }

  get symptoms() {
    const { causes, running } = this.truth;
    return findSymptoms(causes, running, this.backend.now);
  }

  /** The next time at which a retry starts or ends, or late reports arrive. */
  get nextEventAt(): number {
    return Math.min(this.#retryChangesAt, this.#reportsArriveAt);
  }

  get #retryChangesAt(): number {
    const { retry, attempt } = this.truth;
    const at = attempt?.phase === 'Failed' ? retry?.startsAt : retry?.endsAt;
    return at ?? Infinity;
  }

  get #reportsArriveAt(): number {
    const first = this.truth.lateReports?.at(0);
    return first ? Date.parse(first.at) + REPORT_DELAY_MS : Infinity;
  }

  get #deployment(): Deployment | undefined {
    const { attempt, causes } = this.truth;
    const { Healthy } = readSymptoms(causes, this.symptoms);
    return attempt && readDeployment(attempt, Healthy?.status);
  }

  /** Shows the product the state of the controller and of the HTTP check. */
  async probe() {
    const { truth, backend } = this;
    this.#continueRetry();
    await this.#deliverLateReports();
    const deployment = this.#deployment;
    if (deployment && this.#isUnreported(deployment)) {
      await this.#report(deployment);
    }
    truth.downSince = isDown(truth)
      ? (truth.downSince ?? backend.now)
      : undefined;
    const failing = readSymptoms(truth.causes, this.symptoms);
    const results = { ...readings(truth), ...failing };
    results.Healthy = withHistory(this, results.Healthy);
    await this.write(() => backend.reportProbes(this.stage, results));
  }

  #continueRetry() {
    const { truth, backend } = this;
    const { retry, attempt } = truth;
    if (retry && backend.now >= retry.endsAt) {
      this.#apply();
      attempt!.phase = 'Succeeded';
      truth.retry = undefined;
    } else if (retry && backend.now >= retry.startsAt) {
      attempt!.phase = 'Running';
    }
  }

  /** Late reports come from the controller's webhook, which sends each change once. */
  #isUnreported(deployment: Deployment): boolean {
    const sent = this.truth.lateReports?.at(-1);
    return sent
      ? sent.commit !== deployment.commit || sent.phase !== deployment.phase
      : shouldReport(this, deployment);
  }

  async #report(deployment: Deployment, sentAt?: string) {
    const { truth, stage } = this;
    const { commit, version: revision, phase, applied } = deployment;
    truth.reportedCommit = sentAt ? truth.reportedCommit : commit;
    if (truth.lateReports) {
      truth.lateReports.push({ ...deployment, at: this.backend.tick() });
    } else {
      await this.write(backend =>
        backend.reportDeployment(stage, { revision, phase, applied }, sentAt),
      );
    }
  }

  /** Delivers the newest report first, and ends the delay. */
  async #deliverLateReports() {
    if (this.backend.now >= this.#reportsArriveAt) {
      const reports = this.truth.lateReports!.reverse();
      this.truth.lateReports = undefined;
      for (const report of reports) {
        await this.#report(report, report.at);
      }
    }
  }

  /** Lets time pass, with a poll after the grace period and one at the end. */
  async wait(minutes: number) {
    for (const step of minutes > 2 ? [1.5, minutes - 1.5] : [minutes]) {
      this.backend.now += step * MINUTE;
      await this.probe();
      await this.settle();
    }
  }

  /**
   * Runs the worker and the controller until they have nothing to do.
   *
   * @returns whether they did anything
   */
  async settle(): Promise<boolean> {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const [running] = this.promotions('Running');
      const hasActed =
        (running && (await this.#runStep(running))) ||
        (await this.#sync()) ||
        (await this.#runTask());
      if (!hasActed) {
        return round > 0;
      }
    }
    throw new Error(`The stage has not settled after ${MAX_ROUNDS} rounds.`);
  }

  async #runStep(promotion: Promotion): Promise<boolean> {
    const { truth } = this;
    const { problems, work } = truth;
    const version = this.versionOf(promotion);
    const isInReview = truth.needsReview && !work[promotion.id]?.isMerged;
    const obstacle = isInReview ? 'pullRequest' : truth.obstacles[version];
    if (!work[promotion.id]) {
      work[promotion.id] = await this.#claim('promotion', promotion.id);
      truth.releases.push({ from: this.backend.now });
      problems.openPromotion = ['promoting', 'rollingBack'];
      // Another attempt makes an earlier one history, but not what it pushed.
      delete problems.failedPromotion;
      delete problems.stall;
    }
    const { step = MERGE, reason } = work[promotion.id];
    const hasPushed = step > PUSH;
    if (promotion.abortRequestedBy) {
      return this.#finish(promotion, 'Aborted', hasPushed);
    }
    if (!hasPushed && (obstacle === 'pullRequest' || obstacle === 'conflict')) {
      const isConflict = obstacle === 'conflict';
      problems.openPromotion = [
        isConflict ? 'mergeConflict' : 'waitingForMerge',
      ];
      return this.#awaitMerge(promotion, isConflict ? 'Conflict' : 'Open');
    }
    if (reason && reason !== 'Merged') {
      problems.openPromotion = ['promoting', 'rollingBack'];
      await this.#awaitMerge(promotion, 'Merged');
    }
    if (!hasPushed) {
      await this.#enterStep(promotion, PUSH);
      if (obstacle === 'slowStep') {
        return false;
      }
      if (obstacle === 'failsBeforePush') {
        return this.#finish(promotion, 'Failed', false);
      }
      this.onPush(promotion);
      await this.#enterStep(promotion, AWAIT);
      await this.commit(version, promotion.id);
    }
    const outcome = truth.awaitsController ? this.#outcome() : 'Succeeded';
    if (obstacle === 'slowStepAfterPush' || outcome === 'Started') {
      return false;
    }
    const fails = obstacle === 'failsAfterPush' || outcome === 'Failed';
    return this.#finish(promotion, fails ? 'Failed' : 'Succeeded', true);
  }

  /** The result of the controller's work on the last commit. */
  #outcome(): string {
    if (this.truth.needsSync) {
      return 'Started';
    }
    const { phase, applied } = this.#deployment!;
    // The sync waits for the pods. Its health check follows the rest.
    return applied ? 'Succeeded' : phase;
  }

  async #awaitMerge(promotion: Promotion, reason: string): Promise<boolean> {
    const { id, pipelineId, freight } = promotion;
    const work = this.truth.work[id];
    if (work.reason === reason) {
      return false;
    }
    work.reason = reason;
    work.step = undefined;
    await this.#enterStep(promotion, MERGE, {
      waitingFor: reason === 'Open' ? 'person' : undefined,
    });
    const ref = { kind: 'promotion' as const, id };
    const status = ['Open', 'Conflict'].includes(reason) ? 'True' : 'False';
    await this.write(({ engine }) =>
      engine.reportFromStep(
        { ref, fence: work.fence, pipelineId, stage: this.stage, freight },
        'git-wait-for-pr',
        [{ type: 'PullRequestOpen', status, reason, url: PULL_REQUEST }],
      ),
    );
    return true;
  }

  async #enterStep(
    { id }: Promotion,
    index: number,
    fields?: Partial<StepRecord>,
  ) {
    const { store } = this.backend.access;
    const work = this.truth.work[id];
    if (work.step !== index) {
      work.step = index;
      const startedAt = this.backend.tick();
      const { steps } = (await store.getPromotion(id))!;
      const revision = predictHash(this.stage, this.truth.commits);
      await store.saveSteps({ kind: 'promotion', id }, work.fence, [
        ...steps.slice(0, index).map(it => ({
          ...it,
          state: 'Succeeded' as const,
          finishedAt: it.finishedAt ?? startedAt,
          left: it.index === PUSH ? [{ revision, branch: 'main' }] : [],
        })),
        { ...steps[index], state: 'Running', startedAt, ...fields },
      ]);
    }
  }

  async #finish(
    promotion: Promotion,
    phase: 'Succeeded' | 'Failed' | 'Aborted',
    hasPushed: boolean,
  ) {
    const { truth } = this;
    const { problems } = truth;
    const { fence, reason } = truth.work[promotion.id];
    const hasSyncFailed =
      phase === 'Failed' &&
      hasPushed &&
      truth.awaitsController &&
      this.#outcome() === 'Failed';
    if (reason && reason !== 'Merged') {
      await this.#awaitMerge(promotion, 'Closed');
    }
    delete problems.openPromotion;
    delete problems.stall;
    if (phase === 'Succeeded') {
      const version = this.versionOf(promotion);
      const isRollback = version < truth.released! && version !== truth.running;
      problems.rollout = ['deploying', 'rollingBack', 'verifying'];
      truth.released = version;
      delete problems.partlyDeployed;
      delete problems.failedRun;
      delete problems.rolledBack;
      delete problems.clusterRollback;
      if (isRollback) {
        problems.rolledBack = ['rollingBack', 'rolledBack'];
      }
    } else if (hasPushed) {
      problems.partlyDeployed =
        phase === 'Aborted'
          ? ['abortedPartway']
          : ['failedPartway', 'notDeployed', 'deployedLate', 'rollbackFailed'];
    } else if (phase === 'Failed') {
      problems.failedPromotion = ['promotionFailed', 'rollbackFailed'];
    }
    if (phase !== 'Succeeded') {
      this.#endRelease();
    }
    await this.write(({ engine }) =>
      engine.finishPromotion(promotion, fence, phase, {
        message: phase === 'Failed' ? 'A step failed.' : undefined,
        desiredState: hasPushed ? 'Changed' : undefined,
        rollout: hasSyncFailed ? { state: 'failed' } : undefined,
      }),
    );
    return true;
  }

  async #sync(): Promise<boolean> {
    const { truth } = this;
    const { git, obstacles, problems } = truth;
    if (this.backend.now >= this.nextEventAt) {
      await this.probe();
      return true;
    }
    if (!git || !truth.needsSync || obstacles[git.version] === 'noSync') {
      return false;
    }
    truth.needsSync = false;
    delete problems.stall;
    const failsOnce = obstacles[git.version] === 'failsToSyncOnce';
    const fails =
      failsOnce ||
      obstacles[git.version] === 'failsToSync' ||
      truth.causes.defects[git.version]?.symptom === 'failsMigration';
    if (fails && git.version === truth.released) {
      problems.failedRun = ['deployFailed'];
      delete problems.rolledBack;
      this.#endRollout();
    }
    await this.deploy(git.version, fails ? 'Failed' : 'Succeeded');
    if (failsOnce) {
      const { now } = this.backend;
      delete obstacles[git.version];
      truth.retry = {
        startsAt: now + RETRY_START_MS,
        endsAt: now + RETRY_END_MS,
      };
    }
    if (
      this.backend.snapshot.runs.every(
        it => it.stage !== this.stage || it.state !== 'Progressing',
      )
    ) {
      // A change by hand can end the run without its tasks.
      this.#endRollout();
    }
    return true;
  }

  async #runTask(): Promise<boolean> {
    const { obstacles, problems, causes, verificationMs = 0 } = this.truth;
    const task = this.backend.snapshot.tasks.find(
      it => it.stage === this.stage && isUnfinished(it),
    );
    const isVerification = task?.phase === 'verification';
    const duration = isVerification ? verificationMs : 0;
    if (!task || this.backend.now < Date.parse(task.createdAt) + duration) {
      return false;
    }
    const { fence } = await this.#claim('task', task.id);
    const version = this.versionOf(task);
    const fails =
      obstacles[version] === task.phase ||
      (isVerification &&
        causes.defects[version]?.symptom === 'failsVerification');
    delete problems.failedRun;
    if (fails) {
      problems.failedRun = [
        isVerification ? 'verificationFailed' : 'tasksFailed',
      ];
    }
    if (problems.rolledBack) {
      problems.rolledBack = ['rolledBack'];
    }
    if (fails || !isVerification) {
      this.#endRollout();
    }
    await this.write(({ engine, id: pipelineId }) =>
      engine.finishTask(
        { task, pipelineId, fence },
        fails ? 'Failed' : 'Succeeded',
      ),
    );
    return true;
  }

  #endRollout() {
    delete this.truth.problems.rollout;
    delete this.truth.problems.stall;
    this.#endRelease();
  }

  #endRelease() {
    this.truth.releases.forEach(it => (it.to ??= this.backend.now));
  }

  async #claim(kind: 'promotion' | 'task', id: string) {
    const { store, now } = this.backend.access;
    const lease = await store.claimWork({ kind, id }, 'test', now(), LEASE_MS);
    return { fence: lease!.fence };
  }
}

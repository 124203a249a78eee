import {
  Decision,
  Promotion,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FindingNotification,
  isUnfinished,
  withDesiredState,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ADA, RITA } from '@promotions/testkit/engine';
import { Backend, MINUTE, STAGE } from './Backend';
import { isDown, Obstacle, readings, Truth } from './truth';

const LEASE_MS = 24 * 60 * MINUTE;
const MAX_ROUNDS = 40;
const PULL_REQUEST = 'https://git.example.com/deployments/pull/7';

/** The steps of the stage. */
const [MERGE, PUSH, ANNOUNCE] = [0, 1, 2];

export type Notification = FindingNotification & { at: number };

/**
 * Plays everything around the engine: users, the step worker, git, the GitOps
 * controller and the health checks. Each of them updates the ground truth.
 */
export class World {
  readonly notifications: Notification[] = [];
  /** Called at the first opportunity after notifications. */
  onNotified: (all: Notification[]) => Promise<void> = async () => {};
  #unreported: Notification[] = [];

  constructor(
    readonly backend: Backend,
    readonly truth: Truth = {
      versions: {},
      faults: {},
      obstacles: {},
      work: {},
      problems: {},
      releases: [],
      backendStartedAt: 0,
    },
  ) {
    backend.onNotify = all => {
      const sent = all.map(it => ({ ...it, at: backend.now }));
      this.notifications.push(...sent);
      this.#unreported.push(...sent);
    };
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
    if (this.#unreported.length > 0) {
      await this.onNotified(this.#unreported.splice(0));
    }
    return result;
  }

  promotions(phase: Promotion['phase']): Promotion[] {
    return this.backend.snapshot.promotions.filter(it => it.phase === phase);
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
    const body = { stage: STAGE, freight: this.truth.versions[version] };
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
          engine.approve(id, { stage: STAGE, freight, ...vote }, RITA),
        );
      }
    }
  }

  async abort(promotionId: string) {
    await this.write(({ engine }) => engine.abortPromotion(promotionId, ADA));
    await this.settle();
  }

  /** Changes the version in git, and lets Promotions read it. */
  async commit(version: string, isByHand?: boolean) {
    const { truth } = this;
    const at = this.backend.tick();
    truth.git = { version, at, isByHand };
    truth.pushed = isByHand ? truth.pushed : version;
    const id = truth.versions[version];
    const held = id ? { freight: [id] } : { freight: [], value: version };
    const commit = {
      commit: `${Date.parse(at)}`,
      author: 'Uma',
      committedAt: at,
    };
    const isChange = version !== truth.pushed;
    const state = {
      stage: STAGE,
      repository: 'https://git.example.com/deployments.git',
      branch: 'main',
      commit: commit.commit,
      fields: [{ path: 'app.yaml', key: ['tag'], value: version }],
      ...held,
      change: isChange
        ? { ...commit, replaced: [truth.versions[truth.pushed!]] }
        : undefined,
    };
    const commits = isByHand ? [{ ...commit, ...held }] : [];
    await this.write(backend =>
      backend.change((snapshot, now) =>
        withDesiredState(snapshot, snapshot.pipeline.stages[0], state, {
          commits,
          now,
        }),
      ),
    );
  }

  async deploy(version: string, phase: 'Succeeded' | 'Failed' = 'Succeeded') {
    const { truth } = this;
    if (phase === 'Succeeded') {
      truth.running = version;
      delete truth.faults.deleted;
      delete truth.problems.clusterRollback;
    }
    await this.write(backend => backend.reportDeployment(version, phase));
    await this.probe();
  }

  async probe() {
    const { truth, backend } = this;
    truth.downSince = isDown(truth)
      ? truth.downSince ?? backend.now
      : undefined;
    await this.write(() => backend.reportProbes(readings(truth)));
  }

  /** Lets time pass, with a poll after the grace period and one at the end. */
  async wait(minutes: number) {
    for (const step of minutes > 2 ? [1.5, minutes - 1.5] : [minutes]) {
      this.backend.now += step * MINUTE;
      await this.probe();
      await this.settle();
    }
  }

  /** Runs the worker and the controller until they have nothing to do. */
  async settle() {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const [running] = this.promotions('Running');
      const hasActed =
        (running && (await this.#runStep(running))) ||
        (await this.#sync()) ||
        (await this.#runTask());
      if (!hasActed) {
        return;
      }
    }
    throw new Error(`The stage has not settled after ${MAX_ROUNDS} rounds.`);
  }

  async #runStep(promotion: Promotion): Promise<boolean> {
    const { truth } = this;
    const { problems, work } = truth;
    const version = this.versionOf(promotion);
    const obstacle = truth.obstacles[version];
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
      await this.#enterStep(promotion, ANNOUNCE);
      await this.commit(version);
    }
    if (obstacle === 'slowStepAfterPush') {
      return false;
    }
    const phase = obstacle === 'failsAfterPush' ? 'Failed' : 'Succeeded';
    return this.#finish(promotion, phase, true);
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
        { ref, fence: work.fence, pipelineId, stage: STAGE, freight },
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
      await store.saveSteps({ kind: 'promotion', id }, work.fence, [
        ...steps
          .slice(0, index)
          .map(it => ({ ...it, state: 'Succeeded' as const })),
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
      engine.finishPromotion(
        promotion,
        fence,
        phase,
        phase === 'Failed' ? 'A step failed.' : undefined,
        [],
        hasPushed ? 'Changed' : undefined,
      ),
    );
    return true;
  }

  async #sync(): Promise<boolean> {
    const { truth } = this;
    const { git, obstacles, problems } = truth;
    if (
      !git ||
      git.at === truth.synced ||
      obstacles[git.version] === 'noSync'
    ) {
      return false;
    }
    truth.synced = git.at;
    delete problems.stall;
    const fails = obstacles[git.version] === 'failsToSync';
    if (fails && git.version === truth.released) {
      problems.failedRun = ['deployFailed'];
      delete problems.rolledBack;
      this.#endRollout();
    }
    await this.deploy(git.version, fails ? 'Failed' : 'Succeeded');
    if (this.backend.snapshot.runs.every(it => it.state !== 'Progressing')) {
      // A change by hand can end the run without its tasks.
      this.#endRollout();
    }
    return true;
  }

  async #runTask(): Promise<boolean> {
    const { obstacles, problems } = this.truth;
    const task = this.backend.snapshot.tasks.find(isUnfinished);
    if (!task) {
      return false;
    }
    const { fence } = await this.#claim('task', task.id);
    const fails = obstacles[this.versionOf(task)] === task.phase;
    const isVerification = task.phase === 'verification';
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

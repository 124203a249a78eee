import {
  BoardStage,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { aPolicy } from '@promotions/testkit/engine';
import { Backend, MINUTE, NEXT, STAGE } from '../Backend';
import { Defect, Symptom } from '../causes';
import { emptyTruth } from '../truth';
import { World } from '../World';
import { Outcomes, Requester } from './Outcomes';

/** The choices that a team has made before anything happens. */
export interface Setup {
  autoRollback: boolean;
  /** The stages that a policy promotes to. */
  automatic: string[];
  /** The stages whose pull requests wait for a person. */
  reviewed: string[];
  awaitsController: boolean;
  namesResources: boolean;
  /** Whether the controller states if a sync has changed resources. */
  statesChanges: boolean;
  verificationMs: number;
}

const GRACE_MS = MINUTE;

/** Two connected stages, the builds for them, and the people who run them. */
export class Team {
  readonly worlds: World[];
  readonly outcomes: Outcomes;
  /** An action that a person has read, and performs after the next happening. */
  delayed?: () => Promise<unknown>;
  /** The message of each request that the engine has refused. */
  readonly refusals: string[] = [];
  #defect?: Defect;

  constructor(
    readonly backend: Backend,
    readonly setup: Setup,
  ) {
    const { versions, causes } = emptyTruth();
    this.worlds = [STAGE, NEXT].map(stage => {
      const truth = { ...emptyTruth(), versions };
      truth.causes.defects = causes.defects;
      truth.causes.namesResources = setup.namesResources;
      truth.statesChanges = setup.statesChanges;
      return new World(backend, truth, stage);
    });
    this.outcomes = new Outcomes(this.worlds, setup);
  }

  /** Releases three versions to both stages, and lets two days pass. */
  async prepare() {
    const { automatic, autoRollback, reviewed } = this.setup;
    for (let count = 0; count < 3; count++) {
      const version = await this.build('fixed');
      for (const world of this.worlds) {
        await world.promote(version);
      }
    }
    for (const { truth, stage } of this.worlds) {
      truth.needsReview = reviewed.includes(stage);
      truth.awaitsController = this.setup.awaitsController;
      truth.verificationMs = this.setup.verificationMs;
    }
    this.backend.configure({
      policies: [
        aPolicy('safe', { autoRollback, rollbackGracePeriod: GRACE_MS }),
        ...automatic.map(stage =>
          aPolicy(stage, { stages: [stage], autoPromotion: true }),
        ),
      ],
    });
    await this.wait(48 * 60);
  }

  /** @param change - Defaults to a build that has the defect of the last one. */
  async build(change?: Symptom | 'fixed'): Promise<string> {
    const [world] = this.worlds;
    const { versions, causes } = world.truth;
    const since = `${Object.keys(versions).length + 1}.0.0`;
    if (change) {
      this.#defect =
        change === 'fixed' ? undefined : { since, symptom: change };
    }
    Object.assign(causes.defects, this.#defect && { [since]: this.#defect });
    await world.build();
    await this.settle();
    return since;
  }

  /** Requests a promotion, and ignores a refusal as its user would. */
  async request(
    world: World,
    version: string,
    by: Requester,
    options?: { rollback: boolean },
  ): Promise<Promotion | undefined> {
    const response = await this.outcomes.as(by, () =>
      this.unlessRefused(() => world.request(version, options)),
    );
    await this.settle();
    return response?.promotion;
  }

  async read({ stage }: World): Promise<BoardStage> {
    const { stages } = await this.backend.board();
    return stages.find(({ name }) => name === stage)!;
  }

  /**
   * Lets time pass, with polls after each grace period and at the end. Like a
   * watch, it also polls when the state of a controller changes.
   */
  async wait(minutes: number) {
    const { backend, worlds } = this;
    // A verification can end with the second poll, and its grace period with the third.
    const first = [1.1, 1.1, 1.1].slice(0, minutes > 60 ? 3 : 2);
    const polls =
      minutes > 3 ? [...first, minutes - 1.1 * first.length] : [minutes];
    for (const step of polls) {
      const end = backend.now + step * MINUTE;
      do {
        const next = Math.min(end, ...worlds.map(it => it.nextEventAt));
        backend.now = Math.max(backend.now, next);
        await this.probe();
      } while (backend.now < end);
    }
  }

  async probe() {
    for (const world of this.worlds) {
      await world.probe();
    }
    await this.settle();
  }

  async settle() {
    const [first, second] = this.worlds;
    await first.settle();
    while ((await second.settle()) && (await first.settle())) {
      // A write for one stage can start work in the other.
    }
  }

  async unlessRefused<T>(request: () => Promise<T>) {
    try {
      return await request();
    } catch (error) {
      if (!/^(PromotionRefused|Conflict)Error$/.test((error as Error).name)) {
        throw error;
      }
      this.refusals.push(String(error));
      return undefined;
    }
  }
}

import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { MINUTE } from '../Backend';
import { World } from '../World';

export const DAY_MS = 24 * 60 * MINUTE;

/** Pods are not ready in every rollout. */
const NOT_READY_MS = 5 * MINUTE;

/** A version that a promotion has pushed to a stage. */
export interface Stay {
  version: string;
  promotion: Promotion;
  landedAt: number;
  /** Whether the stage had been healthy for a while before. */
  hadHealthyStart: boolean;
  /** Whether a failure began with it, or with an unverified version before it. */
  isSuspected?: boolean;
  /** The causes that were active when the next version landed. */
  leftWith?: string[];
}

/** The true history of one stage, derived without the product's rules. */
export class History {
  readonly stays: Stay[] = [];
  /** When each active cause began to show. */
  #active = new Map<string, number>();
  #lastFailureAt = 0;

  constructor(readonly world: World) {}

  get present(): Stay {
    return this.stays.at(-1)!;
  }

  /** The causes that make the stage fail now. */
  get failures(): string[] {
    const { now } = this.world.backend;
    return [...this.#active]
      .filter(
        ([cause, at]) =>
          !cause.startsWith('neverReady') || now - at >= NOT_READY_MS,
      )
      .map(([cause]) => cause);
  }

  /** The last stay of a version before the present one. */
  findEarlier(version: string): Stay | undefined {
    return this.stays.findLast(it => it.version === version && it.leftWith);
  }

  isVerified(version: string): boolean {
    const { backend, truth, stage } = this.world;
    return backend.snapshot.freight.some(
      ({ id, status }) =>
        id === truth.versions[version] && stage in status.verifiedIn,
    );
  }

  land(promotion: Promotion) {
    this.observe();
    const { now } = this.world.backend;
    const version = this.world.versionOf(promotion);
    const before = this.stays.at(-1);
    if (before?.version === version) {
      return;
    }
    Object.assign(before ?? {}, { leftWith: this.failures });
    this.stays.push({
      version,
      promotion,
      landedAt: now,
      hadHealthyStart: now - this.#lastFailureAt > 2 * MINUTE,
      isSuspected:
        this.#active.size > 0 &&
        before?.isSuspected &&
        !this.isVerified(before.version),
    });
  }

  /** Notes the causes that have begun or ended. */
  observe() {
    const { truth, backend, symptoms } = this.world;
    const { defects, isSettingLast } = truth.causes;
    const defect = defects[truth.running ?? ''];
    const causes = symptoms.map(it =>
      it === defect?.symptom ? `${it} since ${defect.since}` : it,
    );
    const stay = this.stays.at(-1);
    for (const cause of causes.filter(it => !this.#active.has(it))) {
      const isCommit = cause === 'badSetting' && isSettingLast;
      if (stay && !isCommit && backend.now - stay.landedAt < DAY_MS) {
        stay.isSuspected = true;
      }
    }
    this.#active = new Map(
      causes.map(it => [it, this.#active.get(it) ?? backend.now]),
    );
    this.#lastFailureAt = causes.length > 0 ? backend.now : this.#lastFailureAt;
  }
}

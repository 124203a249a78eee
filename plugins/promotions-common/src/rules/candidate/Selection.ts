import { createDecider, Decider } from '../decision';
import { findAwaitedArtifacts } from '../decision/awaitedArtifacts';
import { createEligibility } from '../decision/decide';
import { SnapshotIndex, snapshotIndex } from '../lookup/SnapshotIndex';
import { compareFreight, isRequestOf } from '../../versions';
import {
  Decision,
  Freight,
  FreightWithStatus,
  isOpen,
  PipelineSnapshot,
  Promotion,
  Stage,
  FreightRequest,
} from '../../model';
import { mayOvertake } from '../../execution/steps/superseding';
import { compareInstants, compareText } from '../../lib/time/instant';
import { replacedByHotfix } from './alternatives';
import { findPolicyObstacle } from './policyObstacle';
import {
  describeObjection,
  findEffect,
  Objection,
  objectionsTo,
} from '../objections';
import { baselineIn, isOnlyBaseline } from '../baseline';

/** Queries for selecting freight for a stage, on one snapshot at one time. */
export class Selection {
  readonly index: SnapshotIndex;
  readonly stage: Stage;
  readonly #hidden: ReadonlySet<string> | undefined;
  readonly #promoted: Freight | undefined;
  readonly #decide: Decider;
  readonly #mayEnter: ReturnType<typeof createEligibility>;

  constructor(options: {
    snapshot: PipelineSnapshot;
    stage: Stage;
    now: Date;
    /** Entity ref of the caller. Unset when a policy selects. */
    actor?: string;
    /** Names of stages to hide from the caller. */
    hidden?: ReadonlySet<string>;
    /** See `selectCandidates`. */
    baseline?: Freight;
  }) {
    this.index = snapshotIndex(options.snapshot);
    this.stage = options.stage;
    const { snapshot, now, actor, hidden } = options;
    this.#hidden = hidden;
    this.#promoted = options.baseline;
    this.#decide = createDecider(snapshot, now, { actor, hidden });
    this.#mayEnter = createEligibility(snapshot, now, { actor });
  }

  /** The name of an upstream stage for use in messages. */
  upstreamName(stage: string): string {
    return this.#hidden?.has(stage) ? 'the upstream stage' : stage;
  }

  /** The current freight of the origin in this stage. */
  current(origin: string): FreightWithStatus | undefined {
    return this.index.currentFreight(this.stage.name, origin);
  }

  /**
   * Freight of the origin that is newer than the stage's current freight, and
   * that the request, or else any request of the stage, names. Freight of a
   * retired origin, baselines, and releases that a hotfix has replaced are left
   * out. A search in it must end with `requireNewerFreight`.
   */
  newer(
    origin: string,
    request?: FreightRequest,
  ): readonly FreightWithStatus[] {
    const requests = request ? [request] : this.stage.freight;
    const isReplaced = replacedByHotfix(this.index, this.stage, origin);
    return this.#newer(origin).filter(
      freight =>
        !isReplaced(freight) &&
        !this.#isBaseline(freight) &&
        requests.some(each => isRequestOf(each, freight)),
    );
  }

  #isBaseline(freight: FreightWithStatus): boolean {
    return isOnlyBaseline(freight) || !!baselineIn(this.stage, freight);
  }

  #newer(origin: string): readonly FreightWithStatus[] {
    const sorted = this.index.loaded(origin);
    const current = this.current(origin);
    const end = current ? sorted.indexOf(current) : -1;
    return end < 0 ? sorted : sorted.slice(0, end);
  }

  /** Explains why a policy leaves the freight to a user. */
  whyManualOnly(freight: FreightWithStatus): string | undefined {
    const { index, stage } = this;
    const promoted =
      this.#promoted?.origin === freight.origin ? this.#promoted : undefined;
    return findPolicyObstacle(index.snapshot, stage, freight, promoted)
      ?.message;
  }

  objections(freight: FreightWithStatus): Objection[] {
    return objectionsTo(this.index.snapshot, this.stage, freight);
  }

  /** Explains why a policy or the suggestion passes over the freight, if that is so. */
  whySuspect(
    use: 'policy' | 'suggest',
    freight: FreightWithStatus,
  ): string | undefined {
    const all = this.objections(freight);
    const objection = findEffect(all, use, 'no');
    const stages = all
      .flatMap(({ rollback, stage = '' }) => (rollback ? stage : []))
      .map(stage => (this.#hidden?.has(stage) ? 'another stage' : stage));
    return (
      objection && describeObjection(freight, objection, [...new Set(stages)])
    );
  }

  /**
   * Returns the decision only if it is Eligible. A cheap check rules out most
   * freight first.
   */
  eligible(freight: FreightWithStatus): Decision | undefined {
    // `#promoted` is freight that a user promotes, to compare with the policy's choice. It
    // counts as eligible, because the request may only be waiting for an approval or a window.
    return freight.id === this.#promoted?.id ||
      this.#mayEnter(this.stage, freight) ||
      (this.#promoted && this.#awaitsOnlyStage(freight))
      ? this.decide(freight)
      : undefined;
  }

  /**
   * Whether only a freeze, window or lock blocks the freight. These block all versions alike,
   * so they do not affect which version the policy would choose.
   */
  #awaitsOnlyStage(freight: FreightWithStatus): boolean {
    return this.decide(freight).requirements.every(
      it => !isOpen(it) || ['freeze', 'window', 'lock'].includes(it.kind),
    );
  }

  decide(freight: FreightWithStatus): Decision {
    return this.#decide(this.stage, freight);
  }

  /**
   * The pending or running promotion of the origin to this stage, unless the
   * candidate may overtake it.
   */
  inFlight(
    origin: string,
    candidate?: FreightWithStatus | FreightWithStatus[],
  ): Promotion | undefined {
    return this.index.promotions(this.stage.name).find(
      promotion =>
        (promotion.phase === 'Pending' || promotion.phase === 'Running') &&
        !(
          candidate && mayOvertake(this.index.snapshot, candidate, promotion)
        ) &&
        !(candidate && this.#isOlderAndStuck(promotion, candidate)) &&
        // Unknown freight might belong to this origin.
        promotion.freight.some(
          id => (this.index.freight(id)?.origin ?? origin) === origin,
        ),
    );
  }

  /**
   * Whether a pending promotion of an older version waits for a missing artifact, or for an
   * earlier stage to recover. Neither may ever happen, so it must not block the newer
   * candidate.
   */
  #isOlderAndStuck(
    promotion: Promotion,
    candidate: FreightWithStatus | FreightWithStatus[],
  ): boolean {
    return (
      promotion.phase === 'Pending' &&
      promotion.freight
        .flatMap(id => this.index.freight(id) ?? [])
        .filter(
          it =>
            promotion.request?.awaitsUpstream ||
            findAwaitedArtifacts(this.index, this.stage, it).length > 0,
        )
        .some(awaited =>
          [candidate]
            .flat()
            .some(
              it =>
                it.origin === awaited.origin && compareFreight(it, awaited) < 0,
            ),
        )
    );
  }

  /** The most recently created promotion of the freight to this stage. */
  newestAttempt(freight: string): Promotion | undefined {
    return this.index
      .promotions(this.stage.name)
      .filter(promotion => promotion.freight.includes(freight))
      .sort(newestCreatedFirst)[0];
  }
}

/** Sorts promotions by creation time, newest first. */
export function newestCreatedFirst(a: Promotion, b: Promotion): number {
  return compareInstants(b.createdAt, a.createdAt) || compareText(b.id, a.id);
}

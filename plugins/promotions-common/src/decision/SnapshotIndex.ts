import { Rejections } from '../availability/rejections';
import { expiryOf } from '../conditions';
import {
  Approval,
  CheckAnswer,
  Condition,
  DependencyState,
  FreightWithStatus,
  HeldLock,
  Override,
  PipelineSnapshot,
  Promotion,
  RollbackMark,
  Stage,
  StageRun,
} from '../model';
import { markOf, rolledBackBy } from '../state/rollbacks';
import { compareText } from '../time/instant';
import { Approvers, resolveApprovers } from './approvers';
import {
  approvalsByFreight,
  environmentRejections,
  freightById,
  itsFreight,
  letThrough,
  newestByOrigin,
} from './lists';
import { groups, StageGroups } from './StageGroups';

/**
 * A snapshot with what rules look up made quick to find. Everything is made
 * when it is first asked for.
 */
export class SnapshotIndex {
  readonly snapshot: PipelineSnapshot;
  /** Names of the stages that have runs, including removed ones. */
  readonly stagesWithRuns: () => string[];
  readonly rejections: () => Rejections;
  readonly #stages: Lookup<Stage>;
  readonly #freight: Lookup<FreightWithStatus>;
  readonly #newestFirst: Lookup<FreightWithStatus[]>;
  readonly #current: Lookup<string>;
  readonly #conditions: Lookup<Condition[]>;
  readonly #promotions: Lookup<Promotion[]>;
  readonly #inFlight: () => StageGroups<Promotion>;
  readonly #waitingRollbacks: Lookup<Promotion[]>;
  readonly #runs: () => StageGroups<StageRun>;
  readonly #approvals: () => StageGroups<Approval>;
  readonly #overrides: () => StageGroups<Override>;
  readonly #checks: () => StageGroups<CheckAnswer>;
  readonly #locks: Lookup<HeldLock[]>;
  readonly #dependencies: Lookup<DependencyState[]>;
  readonly #approvers = new Map<readonly string[], Approvers>();
  #expiring: readonly ExpiringCondition[] | undefined;

  constructor(snapshot: PipelineSnapshot) {
    this.snapshot = snapshot;
    this.#stages = once(
      () => new Map(snapshot.pipeline.stages.map(stage => [stage.name, stage])),
    );
    this.rejections = once(
      () => new Rejections(snapshot.freight, snapshot.pipeline.stages),
    );
    this.stagesWithRuns = once(() => [
      ...new Set(snapshot.runs.map(({ stage }) => stage)),
    ]);
    this.#freight = once(() => freightById(snapshot.freight));
    this.#newestFirst = once(() => newestByOrigin(snapshot.freight));
    this.#current = once(
      () =>
        new Map(
          snapshot.current.map(({ stage, origin, freight }) => [
            pair(stage, origin),
            freight,
          ]),
        ),
    );
    this.#conditions = once(() =>
      groups(snapshot.conditions, ({ stage, type }) => pair(stage, type)),
    );
    this.#promotions = once(() =>
      groups(snapshot.promotions, ({ stage }) => stage),
    );
    this.#inFlight = once(
      () =>
        new StageGroups(
          snapshot.promotions.filter(
            ({ phase }) => phase === 'Pending' || phase === 'Running',
          ),
          ({ freight }) => freight,
        ),
    );
    this.#waitingRollbacks = once(() =>
      groups(
        snapshot.promotions.filter(({ phase }) => phase === 'Pending'),
        rolledBackBy,
      ),
    );
    this.#runs = once(() => new StageGroups(snapshot.runs, itsFreight));
    this.#approvals = once(() => approvalsByFreight(snapshot.approvals));
    this.#overrides = once(
      () => new StageGroups(snapshot.overrides, itsFreight),
    );
    this.#checks = once(() => new StageGroups(snapshot.checks, itsFreight));
    this.#locks = once(() => groups(snapshot.locks, ({ lock }) => lock));
    this.#dependencies = once(() =>
      groups(snapshot.dependencies, ({ relation, stage }) =>
        pair(relation, stage),
      ),
    );
  }

  stage(name: string): Stage | undefined {
    return this.#stages().get(name);
  }

  freight(id: string): FreightWithStatus | undefined {
    return this.#freight().get(id);
  }

  /** All freight of the origin. */
  newestFirst(origin: string): readonly FreightWithStatus[] {
    return this.#newestFirst().get(origin) ?? [];
  }

  /**
   * Tells what freight is certainly not available to the stage: what no
   * upstream, nor the stage itself, has verified, and nobody has cleared.
   */
  reaching(stage: Stage): (freight: FreightWithStatus) => boolean {
    const { verified, cleared } = letThrough(this.snapshot.freight);
    const requests = stage.freight.map(({ origin, sources }) => ({
      origin,
      direct: sources.direct,
      sets: [
        cleared.get(stage.name),
        verified.get(stage.name),
        ...sources.stages.map(name => verified.get(name)),
      ].flatMap(set => set ?? []),
    }));
    return freight =>
      requests.some(
        ({ origin, direct, sets }) =>
          origin === freight.origin &&
          (direct || sets.some(set => set.has(freight))),
      );
  }

  /** Id of the freight of the origin that the stage runs. */
  current(stage: string, origin: string): string | undefined {
    return this.#current().get(pair(stage, origin));
  }

  /** All conditions of that type in the stage: its own and its targets'. */
  conditions(stage: string, type: string): readonly Condition[] {
    return this.#conditions().get(pair(stage, type)) ?? [];
  }

  /** All promotions into the stage. */
  promotions(stage: string): readonly Promotion[] {
    return this.#promotions().get(stage) ?? [];
  }

  /** Those of the freight into the stage that are pending or run. */
  inFlight(stage: string, freight: string): readonly Promotion[] {
    return this.#inFlight().get(stage)?.get(freight) ?? [];
  }

  /** Rollbacks from the freight, including those that have not started yet. */
  rollbacks({ id, status }: FreightWithStatus): readonly StageRollback[] {
    const waiting = this.#waitingRollbacks().get(id);
    if (!waiting && !status.rolledBackFrom) {
      return [];
    }
    const marks = new Map([
      ...(waiting ?? []).map(one => [one.stage, markOf(one)] as const),
      ...Object.entries(status.rolledBackFrom ?? {}),
    ]);
    return [...marks].map(([stage, mark]) => ({ ...mark, stage }));
  }

  /** Whether any stage was rolled back from the freight, or is about to be. */
  isSuspect(freight: FreightWithStatus): boolean {
    return this.rollbacks(freight).length > 0;
  }

  /** What followed when the freight was last promoted to the stage. */
  newestRun(stage: string, freight: string): StageRun | undefined {
    return this.#runs().get(stage)?.get(freight)?.reduce(newer);
  }

  /** Decisions at the stage's gates, and rejections for its environment. */
  approvals(stage: string, freight: string): readonly Approval[] {
    const own = this.#approvals().get(stage)?.get(freight) ?? [];
    const inherited = environmentRejections(this.snapshot.approvals)
      .get(freight)
      ?.filter(
        one =>
          one.stage !== stage &&
          one.environment === this.stage(stage)?.environment,
      );
    return inherited ? [...own, ...inherited] : own;
  }

  /** Freight to its overrides, expired ones among them; none: undefined. */
  overrides(stage: string): ReadonlyMap<string, Override[]> | undefined {
    return this.#overrides().get(stage);
  }

  /** What external systems have answered. */
  checks(stage: string, freight: string): readonly CheckAnswer[] {
    return this.#checks().get(stage)?.get(freight) ?? [];
  }

  /** Who holds the lock; one at the most, but that is the store's to see to. */
  holders(lock: string): readonly HeldLock[] {
    return this.#locks().get(lock) ?? [];
  }

  /** Stages of that name of what the entity points to by the relation. */
  dependencies(relation: string, stage: string): readonly DependencyState[] {
    return this.#dependencies().get(pair(relation, stage)) ?? [];
  }

  /** Who is meant by the `from` of an approval gate. */
  approvers(from: readonly string[]): Approvers {
    let approvers = this.#approvers.get(from);
    if (!approvers) {
      approvers = resolveApprovers(from, this.snapshot.people);
      this.#approvers.set(from, approvers);
    }
    return approvers;
  }

  /** Conditions that expire, the first to do so first. */
  expiring(): readonly ExpiringCondition[] {
    this.#expiring ??= [...this.#conditions().values()]
      .flat()
      .map(condition => ({ condition, expiry: expiryOf(condition) }))
      .filter(({ expiry }) => expiry < Infinity)
      .sort((a, b) => a.expiry - b.expiry);
    return this.#expiring;
  }
}

export interface StageRollback extends RollbackMark {
  stage: string;
}

/** A condition, and when it expires in milliseconds since 1970. */
export interface ExpiringCondition {
  condition: Condition;
  expiry: number;
}

const indices = new WeakMap<PipelineSnapshot, SnapshotIndex>();

/**
 * The index of a snapshot, kept as long as the snapshot is. A snapshot must
 * not be changed once it was decided about.
 */
export function snapshotIndex(snapshot: PipelineSnapshot): SnapshotIndex {
  let index = indices.get(snapshot);
  if (!index) {
    index = new SnapshotIndex(snapshot);
    indices.set(snapshot, index);
  }
  return index;
}

type Lookup<T> = () => ReadonlyMap<string, T>;

function newer(a: StageRun, b: StageRun): StageRun {
  const order =
    compareText(a.startedAt, b.startedAt) || compareText(a.id, b.id);
  return order < 0 ? b : a;
}

function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
}

/** The length keeps the two apart, whatever is in them. */
function pair(a: string, b: string): string {
  return `${a.length}:${a}${b}`;
}

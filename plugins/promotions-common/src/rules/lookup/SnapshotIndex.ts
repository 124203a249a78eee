import { expiryOf } from '../../model/conditionAt';
import { requestFor, requireAllFreight, requireFreight } from '../../versions';
import { Rejections } from '../availability/rejections';
import {
  Approval,
  CheckAnswer,
  Condition,
  DependencyState,
  FreightWithStatus,
  HeldLock,
  isDismissedRequest,
  Override,
  PipelineSnapshot,
  Promotion,
  RollbackMark,
  Stage,
  StageRun,
} from '../../model';
import { markOf } from '../rollbackMarks';
import { rolledBackBy } from '../../versions/rollbackPromotion';
import { compareText } from '../../lib/time/instant';
import { Approvers, resolveApprovers } from './approvers';
import {
  approvalsByFreight,
  environmentRejections,
  freightById,
  freightOf,
  verifiedAndCleared,
  newestByOrigin,
} from './lists';
import { groups, StageGroups } from '../../lib/StageGroups';

/** Lazily built lookup tables for a snapshot. */
export class SnapshotIndex {
  readonly snapshot: PipelineSnapshot;
  /** Names of the stages that have runs, including removed ones. */
  readonly stagesWithRuns: () => string[];
  readonly rejections: () => Rejections;
  /** The freight that any stage was rolled back from. */
  readonly rolledBackFreight: () => FreightWithStatus[];
  readonly #stages: Lookup<Stage>;
  readonly #freight: Lookup<FreightWithStatus>;
  readonly #newestFirst: Lookup<FreightWithStatus[]>;
  readonly #current: Lookup<string>;
  readonly #conditions: Lookup<Condition[]>;
  readonly #stageConditions: Lookup<Condition[]>;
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
    this.rolledBackFreight = once(() =>
      [...this.#freight().values()].filter(it => it.status.rolledBackFrom),
    );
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
    this.#stageConditions = once(() =>
      groups([...this.#conditions().values()].flat(), ({ stage }) => stage),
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
        snapshot.promotions.filter(
          it => it.phase === 'Pending' && !isDismissedRequest(it),
        ),
        rolledBackBy,
      ),
    );
    this.#runs = once(() => new StageGroups(snapshot.runs, freightOf));
    this.#approvals = once(() => approvalsByFreight(snapshot.approvals));
    this.#overrides = once(
      () => new StageGroups(snapshot.overrides, freightOf),
    );
    this.#checks = once(() => new StageGroups(snapshot.checks, freightOf));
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
    const found = this.#freight().get(id);
    if (!found) {
      requireFreight(this.snapshot, { freight: [id] });
    }
    return found;
  }

  /** All freight of the origin. */
  newestFirst(origin: string): readonly FreightWithStatus[] {
    requireAllFreight(this.snapshot);
    return this.loaded(origin);
  }

  /**
   * The freight of the origin that the snapshot has, newest first. A search in
   * it must end with `requireNewerFreight`.
   */
  loaded(origin: string): readonly FreightWithStatus[] {
    return this.#newestFirst().get(origin) ?? [];
  }

  /**
   * Returns a cheap filter that rejects freight that cannot be available to the
   * stage: not cleared, and verified neither upstream nor in the stage.
   */
  reaching(stage: Stage): (freight: FreightWithStatus) => boolean {
    const { verified, cleared } = verifiedAndCleared(this.snapshot.freight);
    const requests = stage.freight.map(request => ({
      request,
      sets: [
        cleared.get(stage.name),
        verified.get(stage.name),
        ...request.sources.stages.map(name => verified.get(name)),
      ].flatMap(set => set ?? []),
    }));
    return freight =>
      requests.some(
        ({ request, sets }) =>
          (request.sources.direct || sets.some(set => set.has(freight))) &&
          request === requestFor(stage, freight),
      );
  }

  /** ID of the stage's current freight of the origin. */
  current(stage: string, origin: string): string | undefined {
    return this.#current().get(pair(stage, origin));
  }

  currentFreight(stage: string, origin: string): FreightWithStatus | undefined {
    const id = this.current(stage, origin);
    return id === undefined ? undefined : this.freight(id);
  }

  /** Conditions of the type for the stage and its targets. */
  conditions(stage: string, type: string): readonly Condition[] {
    return this.#conditions().get(pair(stage, type)) ?? [];
  }

  conditionsIn(stage: string): readonly Condition[] {
    return this.#stageConditions().get(stage) ?? [];
  }

  promotions(stage: string): readonly Promotion[] {
    return this.#promotions().get(stage) ?? [];
  }

  /** Pending and running promotions of the freight to the stage. */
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
      ...(waiting ?? []).map(item => [item.stage, markOf(item)] as const),
      ...Object.entries(status.rolledBackFrom ?? {}),
    ]);
    return [...marks].map(([stage, mark]) => ({ ...mark, stage }));
  }

  /** The latest run of the freight in the stage. */
  newestRun(stage: string, freight: string): StageRun | undefined {
    return this.#runs().get(stage)?.get(freight)?.reduce(newer);
  }

  /** Decisions at the stage's gates, and rejections for its environment. */
  approvals(stage: string, freight: string): readonly Approval[] {
    const own = this.#approvals().get(stage)?.get(freight) ?? [];
    const inherited = environmentRejections(this.snapshot.approvals)
      .get(freight)
      ?.filter(
        item =>
          item.stage !== stage &&
          item.environment === this.stage(stage)?.environment,
      );
    return inherited ? [...own, ...inherited] : own;
  }

  /**
   * Overrides by freight ID, including expired ones. Undefined if there are
   * none.
   */
  overrides(stage: string): ReadonlyMap<string, Override[]> | undefined {
    return this.#overrides().get(stage);
  }

  /** Results of external checks. */
  checks(stage: string, freight: string): readonly CheckAnswer[] {
    return this.#checks().get(stage)?.get(freight) ?? [];
  }

  /** Holders of the lock. The database ensures that there is at most one. */
  holders(lock: string): readonly HeldLock[] {
    return this.#locks().get(lock) ?? [];
  }

  /** The state of the named stage in each related entity. */
  dependencies(relation: string, stage: string): readonly DependencyState[] {
    return this.#dependencies().get(pair(relation, stage)) ?? [];
  }

  /** Resolves the `from` of an approval gate. */
  approvers(from: readonly string[]): Approvers {
    let approvers = this.#approvers.get(from);
    if (!approvers) {
      approvers = resolveApprovers(from, this.snapshot.people);
      this.#approvers.set(from, approvers);
    }
    return approvers;
  }

  /** Conditions that expire, earliest first. */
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

/** A condition and its expiry in epoch milliseconds. */
export interface ExpiringCondition {
  condition: Condition;
  expiry: number;
}

const indices = new WeakMap<PipelineSnapshot, SnapshotIndex>();

/**
 * Returns the cached index of a snapshot. The snapshot must not be mutated
 * afterwards.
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

function once<T extends object>(create: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= create();
    return value;
  };
}

/** The length prefix keeps the key unambiguous. */
function pair(a: string, b: string): string {
  return `${a.length}:${a}${b}`;
}

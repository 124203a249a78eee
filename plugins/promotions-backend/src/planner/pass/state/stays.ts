import {
  ConditionWatch,
  CurrentFreight,
  Freight,
  FreightStatus,
  FreightWithStatus,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  EarlierStay,
  EndedStay,
  EvidenceGap,
  PipelineSnapshot,
  own,
  compareInstants,
  isUnlisted,
  hasReturned,
  isRollbackPromotion,
  requireAllFreight,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { append } from './appended';

/** Freight that enters a stage. */
export interface Entry extends CurrentFreight {
  /** Set for a control-flow stage, where existing freight is not replaced. */
  passing?: boolean;
  /** Set if the stage's current freight is newer and stays current. */
  older?: boolean;
  /** Set if the freight is current, and starts a new stay. */
  again?: boolean;
}

/** Freight that is verified in a stage. */
export interface Verified {
  stage: string;
  freight: string;
  at: string;
  /** The environment that the freight was deployed to. */
  environment?: string;
  /** Whether the deployment to that environment was confirmed. */
  deployed?: boolean;
  /** Whether another tool has deployed it. */
  external?: boolean;
  /** Why nothing shows that it ran. Applies only to its first verification in the stage. */
  evidenceGap?: 'idle' | 'unwatched' | 'oldPods';
}

/** Returns the status of freight that has not entered any stage. */
export function emptyFreightStatus(): FreightStatus {
  return { currentlyIn: {}, verifiedIn: {}, clearedFor: {}, rejections: [] };
}

type Stays = Pick<PipelineSnapshot, 'freight' | 'current' | 'earlierStays'>;

class StaysInStages {
  readonly ended: EndedStay[] = [];
  readonly #freight: Map<string, FreightWithStatus>;
  readonly #current: Map<string, CurrentFreight>;
  readonly #earlier: Map<string, EarlierStay>;

  constructor({ freight, current, earlierStays = [] }: Stays) {
    this.#freight = new Map(freight.map(item => [item.id, item]));
    this.#current = new Map(
      current.map(entry => [keyOf(entry.stage, entry.origin), entry]),
    );
    this.#earlier = new Map(
      earlierStays.map(stay => [keyOf(stay.stage, stay.freight), stay]),
    );
  }

  all(): Stays {
    return {
      freight: [...this.#freight.values()],
      current: [...this.#current.values()],
      earlierStays: [...this.#earlier.values()],
    };
  }

  add(freight: Freight) {
    if (!this.#freight.has(freight.id)) {
      const status = emptyFreightStatus();
      this.#freight.set(freight.id, { ...freight, status });
    }
  }

  enter({ passing, older, again, ...entry }: Entry) {
    const { stage, origin, freight, since } = entry;
    const key = keyOf(stage, origin);
    const isHere =
      !again &&
      this.#freight.get(freight)?.status.currentlyIn[stage] !== undefined;
    if (isHere && (passing || this.#current.get(key)?.freight === freight)) {
      return;
    }
    if (!passing) {
      this.#leave(stage, origin, since);
    }
    this.#edit(freight, status => {
      status.currentlyIn[stage] = { since };
    });
    if (!older) {
      this.#current.set(key, withoutEmptyChecks(entry));
    }
  }

  /**
   * Removes the freight's baseline mark for the stage if its origin has listed it and it
   * replaces an older version. It then counts as an ordinary release.
   */
  release({ stage, origin, freight: id }: Entry) {
    const freight = this.#freight.get(id);
    const stay = this.#current.get(keyOf(stage, origin));
    const current = stay && this.#freight.get(stay.freight);
    if (
      freight?.status.baselineOf &&
      !isUnlisted(freight) &&
      current &&
      compareFreight(freight, current) < 0
    ) {
      this.#edit(id, status => endBaseline(status, stage));
    }
  }

  vacate(stage: string, origin: string, at: string) {
    this.#leave(stage, origin, at);
    this.#current.delete(keyOf(stage, origin));
  }

  verify({ stage, freight, at, ...details }: Verified) {
    const { environment, deployed, external, evidenceGap } = details;
    this.#edit(freight, status => {
      const earlier = this.#earlier.get(keyOf(stage, freight));
      status.verifiedIn[stage] ??= {
        verifiedAt: at,
        longestSoakMs: earlier?.longestMs ?? 0,
        ...(earlier && { leftAt: earlier.leftAt }),
        ...(external && { external }),
        ...(evidenceGap && { unproven: true, evidenceGap }),
      };
      if (!external && status.verifiedIn[stage].external) {
        const { external: _ended, ...promoted } = status.verifiedIn[stage];
        status.verifiedIn[stage] = promoted;
      }
      if (environment !== undefined) {
        const isElsewhere =
          status.verifiedIn[stage].environment !== environment;
        status.verifiedIn[stage] = {
          ...status.verifiedIn[stage],
          ...(isElsewhere && { verifiedAt: at, ...(external && { external }) }),
          environment,
          deployed,
        };
      }
      if (own(status.baselineOf ?? {}, stage)?.adopted) {
        endBaseline(status, stage);
      }
      if (hasReturned(status, stage)) {
        const { [stage]: _mark, ...others } = status.rolledBackFrom ?? {};
        status.rolledBackFrom = others;
        if (Object.keys(others).length === 0) {
          delete status.rolledBackFrom;
        }
      }
    });
  }

  /**
   * Ends the stays of all freight from the origin, including freight that only
   * passed through.
   */
  #leave(stage: string, origin: string, at: string) {
    const current = this.#current.get(keyOf(stage, origin));
    for (const item of [...this.#freight.values()]) {
      const stay = item.status.currentlyIn[stage];
      if (item.origin === origin && stay) {
        const { since } = stay;
        const leftAt = compareInstants(at, since) < 0 ? since : at;
        this.ended.push({
          ...(current?.freight === item.id && current),
          stage,
          origin,
          freight: item.id,
          since,
          leftAt,
        });
        this.#edit(item.id, status => {
          delete status.currentlyIn[stage];
          this.#recordStay(stage, item.id, status, {
            stayedMs: Date.parse(leftAt) - Date.parse(since),
            leftAt,
          });
        });
      }
    }
  }

  #recordStay(
    stage: string,
    freight: string,
    status: FreightStatus,
    { stayedMs, leftAt }: { stayedMs: number; leftAt: string },
  ) {
    const verified = status.verifiedIn[stage];
    if (verified) {
      status.verifiedIn[stage] = {
        ...verified,
        leftAt,
        longestSoakMs: Math.max(verified.longestSoakMs, stayedMs),
      };
      return;
    }
    const key = keyOf(stage, freight);
    const { longestMs = 0 } = this.#earlier.get(key) ?? {};
    this.#earlier.set(key, {
      stage,
      freight,
      longestMs: Math.max(longestMs, stayedMs),
      leftAt,
    });
  }

  #edit(id: string, change: (status: FreightStatus) => void) {
    const freight = this.#freight.get(id);
    if (freight) {
      const status = {
        ...freight.status,
        currentlyIn: { ...freight.status.currentlyIn },
        verifiedIn: { ...freight.status.verifiedIn },
      };
      change(status);
      this.#freight.set(id, { ...freight, status });
    }
  }
}

/**
 * Adds new freight, moves freight into stages (replacing what was there), and
 * marks freight as verified. Freight that is already present is unchanged. The
 * soak time of verified freight is its longest stay, including stays before the
 * verification.
 */
export function moveFreight<S extends PipelineSnapshot>(
  snapshot: S,
  {
    created = [],
    entered = [],
    verified = [],
  }: { created?: Freight[]; entered?: Entry[]; verified?: Verified[] },
): S {
  if (created.length + entered.length + verified.length === 0) {
    return snapshot;
  }
  const stays = new StaysInStages(snapshot);
  created.forEach(item => stays.add(item));
  for (const entry of entered) {
    const promotion = snapshot.promotions.find(
      it => it.id === entry.promotionId,
    );
    if (promotion && !isRollbackPromotion(promotion)) {
      stays.release(entry);
    }
    stays.enter(entry);
  }
  verified.forEach(item => stays.verify(item));
  return append({ ...snapshot, ...stays.all() }, 'stays', stays.ended);
}

/** Ends stays that no other freight of their origin replaces. */
export function endStays<S extends PipelineSnapshot>(
  snapshot: S,
  ended: ReadonlyArray<{ stage: string; origin: string; at: string }>,
): S {
  // A partial snapshot omits old freight, which can still be in a control-flow stage.
  requireAllFreight(snapshot);
  const stays = new StaysInStages(snapshot);
  ended.forEach(({ stage, origin, at }) => stays.vacate(stage, origin, at));
  return append({ ...snapshot, ...stays.all() }, 'stays', stays.ended);
}

/**
 * Updates verifications that are `unproven`, that is, nothing shows that the freight ran in
 * the stage. With `gap`, stores it as the reason. Without `gap`, marks them as proven.
 * Returns the same snapshot if nothing changes.
 */
export function recordEvidence<S extends PipelineSnapshot>(
  snapshot: S,
  {
    stage,
    freight: ids,
    gap,
  }: { stage: string; freight: string[]; gap?: EvidenceGap },
): S {
  const freight = snapshot.freight.map(it => {
    const stored = ids.includes(it.id) && own(it.status.verifiedIn, stage);
    if (!stored || !stored.unproven) {
      return it;
    }
    const { unproven, evidenceGap = 'idle', ...proven } = stored;
    const changed = gap ? { ...stored, evidenceGap: gap } : proven;
    const verifiedIn = { ...it.status.verifiedIn, [stage]: changed };
    return evidenceGap === gap
      ? it
      : { ...it, status: { ...it.status, verifiedIn } };
  });
  return freight.some((it, n) => it !== snapshot.freight[n])
    ? { ...snapshot, freight }
    : snapshot;
}

/** Replaces the health checks of a stage's current freight. */
export function withHealthChecks<S extends PipelineSnapshot>(
  snapshot: S,
  where: { stage: string; freight: string },
  healthChecks: ConditionWatch[],
): S {
  return {
    ...snapshot,
    current: snapshot.current.map(entry =>
      entry.stage === where.stage && entry.freight === where.freight
        ? withoutEmptyChecks({ ...entry, healthChecks })
        : entry,
    ),
  };
}

function endBaseline(status: FreightStatus, stage: string) {
  const { [stage]: _ended, ...others } = status.baselineOf ?? {};
  status.baselineOf = Object.keys(others).length ? others : undefined;
}

/** Omits an empty list of health checks. */
function withoutEmptyChecks({
  healthChecks,
  ...entry
}: CurrentFreight): CurrentFreight {
  return { ...entry, ...(healthChecks?.length && { healthChecks }) };
}

function keyOf(stage: string, key: string): string {
  return JSON.stringify([stage, key]);
}

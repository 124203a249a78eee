import {
  ConditionWatch,
  CurrentFreight,
  EarlierStay,
  Freight,
  FreightStatus,
  FreightWithStatus,
  PipelineSnapshot,
} from '../model';
import { compareInstants } from '../time/instant';
import { append, EndedStay } from './appended';
import { hasReturned } from './rollbacks';

/** Freight that enters a stage. @public */
export interface Entry extends CurrentFreight {
  /** It only passes a control-flow stage: what is there stays. */
  passing?: boolean;
  /** What the stage shows is newer, and goes on being shown. */
  older?: boolean;
}

/** Freight that is verified in a stage. @public */
export interface Verified {
  stage: string;
  freight: string;
  at: string;
  /** The environment that the freight was deployed to. */
  environment?: string;
  /** Whether it was shown to have reached that environment. */
  deployed?: boolean;
}

/** Freight that has been nowhere yet. @public */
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
    this.#freight = new Map(freight.map(one => [one.id, one]));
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

  enter({ passing, older, ...entry }: Entry) {
    const { stage, origin, freight, since } = entry;
    const key = keyOf(stage, origin);
    const isHere =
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
      this.#current.set(key, watched(entry));
    }
  }

  verify({ stage, freight, at, environment, deployed }: Verified) {
    this.#edit(freight, status => {
      const earlier = this.#earlier.get(keyOf(stage, freight));
      status.verifiedIn[stage] ??= {
        verifiedAt: at,
        longestSoakMs: earlier?.longestMs ?? 0,
        ...(earlier && { leftAt: earlier.leftAt }),
      };
      if (environment !== undefined) {
        const isElsewhere =
          status.verifiedIn[stage].environment !== environment;
        status.verifiedIn[stage] = {
          ...status.verifiedIn[stage],
          ...(isElsewhere && { verifiedAt: at }),
          environment,
          deployed,
        };
      }
      if (hasReturned(status, stage)) {
        const { [stage]: _over, ...others } = status.rolledBackFrom ?? {};
        status.rolledBackFrom = others;
        if (Object.keys(others).length === 0) {
          delete status.rolledBackFrom;
        }
      }
    });
  }

  /** All that is there, since what only passed is there as well. */
  #leave(stage: string, origin: string, at: string) {
    const current = this.#current.get(keyOf(stage, origin));
    for (const one of [...this.#freight.values()]) {
      const stay = one.status.currentlyIn[stage];
      if (one.origin === origin && stay) {
        const { since } = stay;
        const leftAt = compareInstants(at, since) < 0 ? since : at;
        this.ended.push({
          ...(current?.freight === one.id && current),
          stage,
          origin,
          freight: one.id,
          since,
          leftAt,
        });
        this.#edit(one.id, status => {
          delete status.currentlyIn[stage];
          this.#note(stage, one.id, status, {
            stayedMs: Date.parse(leftAt) - Date.parse(since),
            leftAt,
          });
        });
      }
    }
  }

  #note(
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
 * Freight that is new, enters stages and so makes others leave, and is verified
 * in them. Freight that is there already stays as it is. Verified freight has
 * soaked as long as its longest stay, also where that was before.
 *
 * @public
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
  created.forEach(one => stays.add(one));
  entered.forEach(entry => stays.enter(entry));
  verified.forEach(one => stays.verify(one));
  return append({ ...snapshot, ...stays.all() }, 'stays', stays.ended);
}

/**
 * Sets what is watched while the freight is what the stage runs, in place of
 * what was.
 *
 * @public
 */
export function withHealthChecks<S extends PipelineSnapshot>(
  snapshot: S,
  where: { stage: string; freight: string },
  healthChecks: ConditionWatch[],
): S {
  return {
    ...snapshot,
    current: snapshot.current.map(entry =>
      entry.stage === where.stage && entry.freight === where.freight
        ? watched({ ...entry, healthChecks })
        : entry,
    ),
  };
}

/** That nothing is watched is not kept. */
function watched({ healthChecks, ...entry }: CurrentFreight): CurrentFreight {
  return { ...entry, ...(healthChecks?.length && { healthChecks }) };
}

function keyOf(stage: string, what: string): string {
  return JSON.stringify([stage, what]);
}

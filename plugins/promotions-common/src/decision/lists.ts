import { compareFreight } from '../freight';
import { Approval, FreightWithStatus } from '../model';
import { groups, StageGroups } from './StageGroups';

/** Memoizes by list identity. Consecutive snapshots share unchanged lists. */
function ofList<Item, T>(
  make: (list: readonly Item[]) => T,
): (list: readonly Item[]) => T {
  const known = new WeakMap<readonly Item[], T>();
  return list => {
    let found = known.get(list);
    if (found === undefined) {
      found = make(list);
      known.set(list, found);
    }
    return found;
  };
}

export const freightById = ofList(
  (all: readonly FreightWithStatus[]) => new Map(all.map(f => [f.id, f])),
);

export const newestByOrigin = ofList((all: readonly FreightWithStatus[]) => {
  const byOrigin = groups(all, ({ origin }) => origin);
  byOrigin.forEach(freight => freight.sort(compareFreight));
  return byOrigin;
});

/** The verified and the cleared freight of each stage. */
export const letThrough = ofList((all: readonly FreightWithStatus[]) => ({
  verified: byStage(all, ({ status }) => status.verifiedIn),
  cleared: byStage(all, ({ status }) => status.clearedFor),
}));

function byStage(
  all: readonly FreightWithStatus[],
  stagesOf: (freight: FreightWithStatus) => Record<string, unknown>,
): Map<string, ReadonlySet<FreightWithStatus>> {
  const found = groups(all, freight => Object.keys(stagesOf(freight)));
  return new Map([...found].map(([stage, those]) => [stage, new Set(those)]));
}

export function itsFreight({ freight }: { freight: string }): string {
  return freight;
}

export const approvalsByFreight = ofList(
  (all: readonly Approval[]) => new StageGroups(all, itsFreight),
);

/** Rejections at mandatory gates, which apply to a whole environment. */
export const environmentRejections = ofList((all: readonly Approval[]) =>
  groups(
    all.filter(({ environment }) => environment !== undefined),
    itsFreight,
  ),
);

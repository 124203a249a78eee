import { compareFreight } from '../../versions';
import { verificationFailedAt } from '../../execution/lifecycle';
import { Approval, FreightWithStatus, StageRun } from '../../model';
import { groups, StageGroups } from '../../lib/StageGroups';

/** Memoizes by list identity. Consecutive snapshots share unchanged lists. */
function memoizeByList<Item, T>(
  compute: (list: readonly Item[]) => T,
): (list: readonly Item[]) => T {
  const cache = new WeakMap<readonly Item[], T>();
  return list => {
    let found = cache.get(list);
    if (found === undefined) {
      found = compute(list);
      cache.set(list, found);
    }
    return found;
  };
}

export const freightById = memoizeByList(
  (all: readonly FreightWithStatus[]) => new Map(all.map(f => [f.id, f])),
);

export const newestByOrigin = memoizeByList(
  (all: readonly FreightWithStatus[]) => {
    const byOrigin = groups(all, ({ origin }) => origin);
    byOrigin.forEach(freight => freight.sort(compareFreight));
    return byOrigin;
  },
);

/** The verified and the cleared freight of each stage. */
export const verifiedAndCleared = memoizeByList(
  (all: readonly FreightWithStatus[]) => ({
    verified: byStage(all, ({ status }) => status.verifiedIn),
    cleared: byStage(all, ({ status }) => status.clearedFor),
  }),
);

/** IDs of the freight that any stage was rolled back from. */
export const rolledBackIds = memoizeByList(
  (all: readonly FreightWithStatus[]) =>
    all.filter(({ status }) => status.rolledBackFrom).map(({ id }) => id),
);

/** IDs of the freight whose verification has failed in any of the runs. */
export const failedFreightIds = memoizeByList(
  (all: readonly StageRun[]) =>
    new Set(all.filter(verificationFailedAt).map(freightOf)),
);

function byStage(
  all: readonly FreightWithStatus[],
  stagesOf: (freight: FreightWithStatus) => Record<string, unknown>,
): Map<string, ReadonlySet<FreightWithStatus>> {
  const found = groups(all, freight => Object.keys(stagesOf(freight)));
  return new Map(
    [...found].map(([stage, members]) => [stage, new Set(members)]),
  );
}

export function freightOf({ freight }: { freight: string }): string {
  return freight;
}

export const approvalsByFreight = memoizeByList(
  (all: readonly Approval[]) => new StageGroups(all, freightOf),
);

/** Rejections at mandatory gates, which apply to a whole environment. */
export const environmentRejections = memoizeByList((all: readonly Approval[]) =>
  groups(
    all.filter(({ environment }) => environment !== undefined),
    freightOf,
  ),
);

import {
  compareFreight,
  CurrentFreight,
  FreightWithStatus,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  originKey,
  OriginKey,
  requireAllFreight,
  hasSameSlots,
  ENGINE_ACTOR,
  PipelineSnapshot,
  compareInstants,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { originOrder, withMadeAt } from '../../versions/placement';
import { appendTimeline } from './appended';
import { endStays } from './stays';

/*
 * Keeps stored state in line with the origins of an edited document.
 */

/**
 * Moves freight to the origin that it now belongs to: when its origin has
 * become an alternative, has stopped being one, or was renamed. Holds, task
 * authorizations and reports move with it.
 *
 * @param rename - a certain rename, after which the freight has no trace of the earlier name
 */
export function followOrigins<S extends PipelineSnapshot>(
  snapshot: S,
  at: string,
  rename?: { from: string; to: string },
): S {
  const findMain = mainOriginFinder(snapshot);
  const mainOf = (name: string) =>
    name === rename?.from ? rename.to : findMain(name);
  const declared = new Set(snapshot.pipeline.origins.map(({ name }) => name));
  const moved = new Map<string, OriginKey>();
  for (const { id, origin, via } of snapshot.freight) {
    const name = via ?? origin;
    const main = mainOf(declared.has(name) ? name : origin);
    if (main !== origin) {
      const isOwn = name === main || name === rename?.from;
      moved.set(id, { origin: main, via: isOwn ? undefined : name });
    }
  }
  if (
    moved.size === 0 &&
    snapshot.holds.every(({ origin }) => mainOf(origin) === origin)
  ) {
    return snapshot;
  }
  requireAllFreight(snapshot);
  const follow = <T extends { origin: string; freight?: string }>(item: T) => ({
    ...item,
    origin: moved.get(item.freight ?? '')?.origin ?? mainOf(item.origin),
  });
  const slotOf = (item: { stage: string; origin: string; freight?: string }) =>
    JSON.stringify([item.stage, follow(item).origin]);
  // Of the entries that now share an origin, only the last one still runs.
  const last = lastOfEach(snapshot.current, slotOf, ({ since }) => since);
  const next = endStays(
    snapshot,
    snapshot.current
      .filter(entry => !last.includes(entry))
      .map(entry => ({
        ...entry,
        at: last.find(other => slotOf(other) === slotOf(entry))?.since ?? at,
      })),
  );
  const runs = (item: { stage: string; freight?: string }) =>
    last.some(
      ({ stage, freight }) => stage === item.stage && freight === item.freight,
    );
  return {
    ...next,
    freight: withOrigins(next, moved),
    current: next.current.map(follow),
    holds: lastOfEach(next.holds, slotOf, hold => hold.at).map(follow),
    taskAuthorizations:
      next.taskAuthorizations &&
      lastOfEach(next.taskAuthorizations, slotOf, item =>
        String(Number(runs(item))),
      ).map(follow),
    targets: next.targets.map(target =>
      withReports(target, reports =>
        lastOfEach(
          reports.map(follow),
          ({ origin }) => origin,
          report => report.at,
        ),
      ),
    ),
  };
}

/**
 * Ends the stays of freight whose origin a stage no longer requests. Such
 * freight stays while one of the stage's origins has no version there, because
 * that origin may be its successor.
 */
export function retireOrigins<S extends PipelineSnapshot>(
  snapshot: S,
  at: string,
): S {
  const { pipeline, current } = snapshot;
  const freightOf = (entry: CurrentFreight) =>
    snapshot.freight.find(({ id }) => id === entry.freight);
  const isReplacedBy = (entry: CurrentFreight, other: CurrentFreight) => {
    const [before, after] = [entry, other].map(freightOf);
    return (
      other.stage === entry.stage &&
      compareInstants(other.since, entry.since) > 0 &&
      Boolean(before && after && hasSameSlots(before, after))
    );
  };
  const stages = new Map(pipeline.stages.map(stage => [stage.name, stage]));
  const retired = current.filter(entry => {
    const requests = stages.get(entry.stage)?.freight;
    return (
      requests?.every(({ origin }) => origin !== entry.origin) &&
      (current.some(other => isReplacedBy(entry, other)) ||
        requests.every(({ origin }) =>
          current.some(it => it.stage === entry.stage && it.origin === origin),
        ))
    );
  });
  if (retired.length === 0) {
    return snapshot;
  }
  const next = endStays(
    snapshot,
    retired.map(entry => ({ ...entry, at })),
  );
  const targets = next.targets.map(target =>
    withReports(target, reports =>
      reports.filter(
        ({ origin }) =>
          !retired.some(
            it => it.stage === target.stage && it.origin === origin,
          ),
      ),
    ),
  );
  return appendTimeline(
    { ...next, targets },
    ...retired.map(entry => {
      const { stage, origin, freight } = entry;
      const item = freightOf(entry);
      return {
        at,
        kind: 'origin.retired' as const,
        actor: ENGINE_ACTOR,
        stage,
        freight,
        message: `${
          item ? displayVersion(item) : freight
        } is no longer tracked in ${stage}, because the stage no longer requests origin ${origin}.`,
      };
    }),
  );
}

/** Moves freight, oldest first, to its place in the order of its new origin. */
function withOrigins(
  { pipeline, freight }: PipelineSnapshot,
  moved: ReadonlyMap<string, OriginKey>,
): FreightWithStatus[] {
  const placed = freight.filter(({ id }) => !moved.has(id));
  for (const item of byAge(freight)) {
    const key = moved.get(item.id);
    if (key) {
      const origin = pipeline.origins.find(({ name }) => name === key.origin);
      placed.push(withMadeAt({ ...item, ...key }, placed, originOrder(origin)));
    }
  }
  return placed.sort(compareFreight);
}

function byAge(freight: FreightWithStatus[]): FreightWithStatus[] {
  return [...freight].sort((a, b) => compareInstants(a.createdAt, b.createdAt));
}

/** Maps the name of any present or former origin to its main origin. */
function mainOriginFinder(snapshot: PipelineSnapshot) {
  const { pipeline, freight } = snapshot;
  const found = new Map(
    pipeline.origins.map(({ name }) => [
      name,
      originKey(pipeline, name).origin,
    ]),
  );
  const ownFreight = (name: string) =>
    freight.filter(({ origin, via }) => (via ?? origin) === name);
  return (name: string): string => {
    let main = found.get(name);
    if (main === undefined) {
      requireAllFreight(snapshot);
      const before = ownFreight(name);
      const successors = pipeline.origins.filter(
        origin =>
          origin.alternativeTo === undefined &&
          continues(ownFreight(origin.name), before),
      );
      main = successors.length === 1 ? successors[0].name : name;
      found.set(name, main);
    }
    return main;
  };
}

/**
 * Whether the origin of `after` looks like the origin of `before` under a new name: its
 * first freight has the same artifacts as the other's last freight, and is not older.
 */
function continues(after: FreightWithStatus[], before: FreightWithStatus[]) {
  const first = byAge(after).at(0);
  const last = byAge(before).at(-1);
  return (
    first !== undefined &&
    last !== undefined &&
    compareInstants(first.createdAt, last.createdAt) >= 0 &&
    hasSameSlots(first, last)
  );
}

/** Keeps the item with the highest rank for each key. */
function lastOfEach<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
  rankOf: (item: T) => string,
): T[] {
  const last = new Map<string, T>();
  for (const item of items) {
    const other = last.get(keyOf(item));
    if (!other || rankOf(item) >= rankOf(other)) {
      last.set(keyOf(item), item);
    }
  }
  return [...last.values()];
}

type Reports = NonNullable<TargetState['reports']>;

function withReports(
  target: TargetState,
  change: (reports: Reports) => Reports,
): TargetState {
  const { reports, ...rest } = target;
  const changed = change(reports ?? []);
  return changed.length > 0 ? { ...rest, reports: changed } : rest;
}

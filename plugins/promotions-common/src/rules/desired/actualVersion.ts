import {
  ActualVersion,
  CurrentFreight,
  DesiredState,
  Freight,
  HeldVersions,
  PipelineSnapshot,
  Stage,
  TargetFacts,
} from '../../model';
import { compareFreight, overwrittenFreight } from '../../versions';
import { isReplacedIn } from './outsideChanges';
import {
  desiredStateViews,
  desiredFact,
  targetFacts,
  VersionRecords,
} from './targetFacts';

/** The three facts of a stage, as the board has them. */
export interface StageVersions {
  current: Array<Pick<CurrentFreight, 'freight'>>;
  overwritten?: string[];
  desired?: DesiredState[];
  targets: Array<{ name: string; facts?: TargetFacts }>;
}

/** Most certain first. */
const SOURCES = ['running', 'desired', 'promoted'] as const;

/**
 * Returns what a stage runs: for each target and origin, the running version
 * where that is known, else the desired one, else the promoted one. Undefined
 * means unknown, not that nothing runs.
 */
export function actualVersion(
  { current, overwritten = [], desired = [], targets }: StageVersions,
  freight: ReadonlyArray<Pick<Freight, 'id' | 'origin'>>,
): ActualVersion | undefined {
  // While git cannot be read, what an outside change replaced stays replaced.
  const unreadable = desired.filter(({ error }) => error !== undefined);
  const promoted = {
    freight: current
      .map(it => it.freight)
      .filter(id => !isReplacedIn(unreadable, id)),
  };
  const originOf = (id: string) => freight.find(it => it.id === id)?.origin;
  const used = new Set<ActualVersion['source']>();
  const versionsOf = (name?: string, running?: HeldVersions): HeldVersions => {
    const facts: TargetFacts = {
      running,
      desired: desiredFact(desired, name),
      promoted,
    };
    const ids: string[] = [];
    for (const source of SOURCES) {
      const { freight: held = [], value } = facts[source] ?? {};
      const origins = ids.map(originOf);
      const added = held.filter(
        id => !overwritten.includes(id) && !origins.includes(originOf(id)),
      );
      ids.push(...added);
      if (added.length > 0 || value) {
        used.add(source);
      }
      // An unmatched value can stand for any of the remaining origins.
      if (value) {
        return { freight: ids, value };
      }
      // No origin remains for which a less certain value could stand.
      const known = ids.map(originOf);
      const isCovered = (id: string) =>
        overwritten.includes(id) || known.includes(originOf(id));
      const rest = [...promoted.freight, ...(facts.desired?.freight ?? [])];
      if (ids.length > 0 && rest.every(isCovered)) {
        break;
      }
    }
    return { freight: ids };
  };
  const byTarget = targets
    .map(({ name, facts }) => ({ name, ...versionsOf(name, facts?.running) }))
    .filter(held => held.freight.length > 0 || held.value);
  const held = mergeHeld(targets.length > 0 ? byTarget : [versionsOf()]);
  const differs = (own: HeldVersions) =>
    own.freight.length !== held?.freight.length || own.value !== held.value;
  return (
    held && {
      ...held,
      source: SOURCES.filter(source => used.has(source)).at(-1)!,
      ...(byTarget.some(differs) && { targets: byTarget }),
      ...(targets.some(it => it.facts?.unconfirmed) && { unconfirmed: true }),
    }
  );
}

/** Like `actualVersion`, from stored records. */
export function actualVersionIn(
  records: VersionRecords,
  stage: Stage,
): ActualVersion | undefined {
  const desired = desiredStateViews(records, stage);
  return actualVersion(
    {
      current: records.current.filter(entry => entry.stage === stage.name),
      overwritten: overwrittenFreight(stage, records.current, id =>
        records.freight.find(item => item.id === id),
      ),
      desired,
      targets: stage.targets.map(({ name }) => ({
        name,
        facts: targetFacts(records, { stage, target: name }, desired),
      })),
    },
    records.freight,
  );
}

/**
 * Returns the actual version that promoting `next` replaces, or `next` if all
 * targets have it. If they differ, it is the oldest, from which the most ships.
 */
export function replacedVersion<Item extends Freight>(
  actual: HeldVersions | undefined,
  next: Pick<Freight, 'id' | 'origin'>,
  freight: readonly Item[],
): Item | undefined {
  const held = freight
    .filter(it => it.origin === next.origin && actual?.freight.includes(it.id))
    .sort((a, b) => compareFreight(b, a));
  return held.find(({ id }) => id !== next.id) ?? held.at(0);
}

/** Returns what promoting the freight, given by ID, replaces in a stage. */
export function replacedIn(
  records: VersionRecords & Partial<Pick<PipelineSnapshot, 'pipeline'>>,
  stageName: string,
  ids: string[],
): HeldVersions {
  const stage = records.pipeline?.stages.find(it => it.name === stageName);
  const actual = stage && actualVersionIn(records, stage);
  const freight = ids
    .flatMap(id => records.freight.find(item => item.id === id) ?? [])
    .flatMap(next => replacedVersion(actual, next, records.freight)?.id ?? []);
  const value = freight.length < ids.length && actual?.value;
  return { freight, ...(value && { value }) };
}

/** Whether a stage or target has exactly this freight. */
export function holdsExactly(held: HeldVersions, ids: string[]): boolean {
  return (
    held.value === undefined &&
    held.freight.length === ids.length &&
    ids.every(id => held.freight.includes(id))
  );
}

/** Combines the versions of several targets. Undefined if there are none. */
export function mergeHeld(all: HeldVersions[]): HeldVersions | undefined {
  const freight = [...new Set(all.flatMap(held => held.freight))];
  const value = [...new Set(all.flatMap(held => held.value ?? []))].join(', ');
  return freight.length > 0 || value
    ? { freight, ...(value && { value }) }
    : undefined;
}

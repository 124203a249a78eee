import {
  FreightStatus,
  FreightWithStatus,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  Wait,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { listChangedReleases } from '../delivery/changedReleases';
import { PipelineChanges } from '../types';
import {
  Changed,
  FACT_NAMES,
  Facts,
  ItemOf,
  TableChanges,
  TableName,
  TABLES,
} from '../tables';
import { Stay } from '../tables/stays';
import { Table } from '../tables/Table';

/** The complete stored state of a pipeline. */
export type StoredState = PipelineSnapshot & { waits: Wait[] };

/**
 * Computes the writes that turn one snapshot into the other. Empty if they are
 * equal.
 */
export function changesBetween(
  before: StoredState,
  after: StoredState,
): PipelineChanges {
  const touched = touchedFreight(before, after);
  const old = itemsOf(before, touched);
  const fresh = itemsOf(after, touched);
  const changes: TableChanges = {};
  for (const name of Object.keys(TABLES) as TableName[]) {
    const table = TABLES[name] as unknown as Table<object>;
    const changed = table.compare(old[name], fresh[name]);
    if (changed.length > 0) {
      changes[name] = changed as never;
    }
  }
  const marked = (changes.rollbackMarks ?? []).map(
    it => (it.after ?? it.before)!.stage,
  );
  const recovered = (changes.runs ?? []).flatMap(({ after: run }) =>
    run?.deploy === 'Succeeded' &&
    after.promotions.some(
      it => it.id === run.promotionId && it.landing?.rollout,
    )
      ? run.stage
      : [],
  );
  const released = (changes.runs ?? []).flatMap(
    ({ before: last, after: run }) =>
      run &&
      run.deploy !== last?.deploy &&
      !after.pipeline.generated &&
      after.current.some(it => it.stage === run.stage && it.external)
        ? run.stage
        : [],
  );
  const stages = [
    ...new Set([
      ...movedStages(changes.promotions ?? []),
      ...marked,
      ...recovered,
      ...released,
    ]),
  ];
  const releases =
    Object.keys(changes).length > 0 ? listChangedReleases(before, after) : [];
  const stored = new Set(before.planParts);
  const planParts = after.planParts?.filter(part => !stored.has(part)) ?? [];
  return {
    ...changes,
    ...(planParts.length > 0 && { planParts }),
    ...(stages.length > 0 && {
      moved: { entityRef: after.entityRef, stages },
    }),
    ...(releases.length > 0 && { releases }),
    ...(after.appended && { appended: after.appended }),
  };
}

/**
 * Returns the IDs of freight that changed or is current in a stage, usually a
 * few out of thousands.
 */
function touchedFreight(before: StoredState, after: StoredState): Set<string> {
  if (before.freight === after.freight && before.current === after.current) {
    return new Set();
  }
  const same = new Set(before.freight);
  return new Set([
    ...after.freight.filter(item => !same.has(item)).map(({ id }) => id),
    ...[...before.current, ...after.current].map(({ freight }) => freight),
  ]);
}

function itemsOf(
  snapshot: StoredState,
  touched: ReadonlySet<string>,
): { [Name in TableName]: ItemOf<Name>[] } {
  const freight =
    touched.size > 0 ? snapshot.freight.filter(f => touched.has(f.id)) : [];
  return {
    ...factsOf(snapshot),
    freight,
    stays: staysOf(snapshot, freight),
    verifications: ofEach(freight, ({ verifiedIn }) => byStage(verifiedIn)),
    baselines: ofEach(freight, ({ baselineOf = {} }) => byStage(baselineOf)),
    clearings: ofEach(freight, ({ clearedFor }) => byStage(clearedFor)),
    rejections: ofEach(freight, ({ rejections }) => rejections),
    liftedRejections: ofEach(
      freight,
      ({ liftedRejections = [] }) => liftedRejections,
    ),
    rollbackMarks: ofEach(freight, ({ rolledBackFrom = {} }) =>
      byStage(rolledBackFrom),
    ),
    runs: snapshot.runs,
    tasks: snapshot.tasks,
    promotions: snapshot.promotions,
    // The snapshot also has other pipelines' locks that this one needs.
    locks: snapshot.locks.filter(
      ({ pipelineId }) => pipelineId === snapshot.pipelineId,
    ),
    targets: snapshot.targets,
    waits: snapshot.waits,
  };
}

function factsOf(snapshot: Partial<Facts>): Facts {
  return Object.fromEntries(
    FACT_NAMES.map(name => [name, snapshot[name] ?? []]),
  ) as Facts;
}

function ofEach<Item>(
  freight: FreightWithStatus[],
  list: (status: FreightStatus) => Item[],
): Array<Item & { freight: string }> {
  return freight.flatMap(({ id, status }) =>
    list(status).map(item => ({ ...item, freight: id })),
  );
}

function byStage<Item>(
  record: Record<string, Item>,
): Array<Item & { stage: string }> {
  return Object.entries(record).map(([stage, item]) => ({ ...item, stage }));
}

function staysOf(
  { current }: StoredState,
  freight: FreightWithStatus[],
): Stay[] {
  return freight.flatMap(({ id, origin, status }) =>
    Object.entries(status.currentlyIn).map(([stage, { since }]) => {
      const currentEntry = current.find(
        entry => entry.stage === stage && entry.freight === id,
      );
      return {
        ...currentEntry,
        stage,
        origin,
        freight: id,
        since,
        current: currentEntry !== undefined,
      };
    }),
  );
}

/** Returns the stages in which a promotion started or finished. */
function movedStages(changed: Changed<Promotion>[]): string[] {
  return [
    ...new Set(
      changed.flatMap(({ before, after }) =>
        after && after.phase !== 'Pending' && after.phase !== before?.phase
          ? after.stage
          : [],
      ),
    ),
  ];
}

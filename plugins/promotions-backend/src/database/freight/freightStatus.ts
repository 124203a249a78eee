import {
  Freight,
  FreightStatus,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { compact } from '../sql/rows';
import {
  baselines,
  clearings,
  liftedRejections,
  rejections,
  rollbackMarks,
  verifications,
} from '../tables/freightStatus';
import { stays } from '../tables/stays';
import { Row, Table } from '../tables/Table';
import { Selection, readBatch } from '../sql/batchedReads';

type StatusParts = Record<
  | 'stays'
  | 'verifications'
  | 'baselines'
  | 'clearings'
  | 'rejections'
  | 'liftedRejections'
  | 'rollbackMarks',
  Selection<Row>
>;

/**
 * Selects where freight is current, verified, cleared, rejected or rolled back.
 *
 * @param freight - freight IDs; defaults to all freight
 */
export function selectStatus(
  tx: Knex,
  pipelineId: string,
  freight: string[] | undefined,
): StatusParts {
  return {
    stays: {
      columns: ['freight_id', 'stage', 'since'],
      rows: stays.of(tx, pipelineId, freight).rows.whereNull('left_at'),
    },
    verifications: verifications.of(tx, pipelineId, freight),
    baselines: baselines.of(tx, pipelineId, freight),
    clearings: clearings.of(tx, pipelineId, freight),
    rejections: rejections.of(tx, pipelineId, freight),
    liftedRejections: liftedRejections.of(tx, pipelineId, freight),
    rollbackMarks: rollbackMarks.of(tx, pipelineId, freight),
  };
}

/** Adds the per-stage status to each freight, in one query. */
export async function withStatus(
  tx: Knex,
  pipelineId: string,
  freight: Freight[],
): Promise<FreightWithStatus[]> {
  if (freight.length === 0) {
    return [];
  }
  const ids = freight.map(({ id }) => id);
  return runInSlices(
    toWithStatus(
      freight,
      await readBatch(tx, selectStatus(tx, pipelineId, ids)),
    ),
  );
}

export function* toWithStatus<Item extends Freight>(
  freight: Item[],
  rows: { [Name in keyof StatusParts]: Row[] },
): Generator<void, Array<Item & FreightWithStatus>> {
  const current = yield* byFreight(stays, rows.stays);
  const verified = yield* byFreight(verifications, rows.verifications);
  const replaced = yield* byFreight(baselines, rows.baselines);
  const cleared = yield* byFreight(clearings, rows.clearings);
  const rejected = yield* byFreight(rejections, rows.rejections);
  const lifted = yield* byFreight(liftedRejections, rows.liftedRejections);
  const rolledBack = yield* byFreight(rollbackMarks, rows.rollbackMarks);
  // A spread with an added property gives each object its own hidden class in
  // V8, which makes every later scan of the freight several times slower.
  return yield* mapInSlices(freight, item =>
    Object.assign({}, item, {
      status: compact({
        currentlyIn: byStage(current.get(item.id)),
        verifiedIn: byStage(verified.get(item.id)),
        clearedFor: byStage(cleared.get(item.id)),
        rejections: rejected.get(item.id) ?? [],
        rolledBackFrom: rolledBack.has(item.id)
          ? byStage(rolledBack.get(item.id))
          : undefined,
        baselineOf: replaced.has(item.id)
          ? byStage(replaced.get(item.id))
          : undefined,
        liftedRejections: lifted.get(item.id),
      }) satisfies FreightStatus,
    }),
  );
}

/** Groups items by freight ID, and omits that ID from the items. */
function* byFreight<Item extends { freight: string }>(
  table: Table<Item>,
  rows: Row[],
): Generator<void, Map<string, Array<Omit<Item, 'freight'>>>> {
  const groups = new Map<string, Array<Omit<Item, 'freight'>>>();
  for (const { freight, ...item } of yield* table.fromRowsInSlices(rows)) {
    yield;
    const group = groups.get(freight);
    if (group) {
      group.push(item);
    } else {
      groups.set(freight, [item]);
    }
  }
  return groups;
}

/** `fromEntries` is safe for any stage name, including `__proto__`. */
function byStage<Item extends { stage: string }>(
  items: Item[] = [],
): Record<string, Omit<Item, 'stage'>> {
  return Object.fromEntries(items.map(({ stage, ...item }) => [stage, item]));
}

import { Knex } from 'knex';
import { Freight, Page } from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionPlan,
  TrainMembership,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { writeOutbox } from '../outbox/outbox';
import { markDue } from '../scheduling/due';
import { keyIn } from '../sql/dialect';
import { readPage } from '../sql/paging';
import { fromJson, toJson } from '../sql/rows';
import { freight } from '../tables/freight';
import { promotions } from '../tables/promotions';
import { Row } from '../tables/Table';
import { trainMembers } from '../tables/trainMembers';
import {
  StoredTrain,
  TrainChangedError,
  TrainFence,
  TrainPromotion,
} from '../types';
import { Alert } from '../types/outboxMessages';

const IS_DUE = 'wakeups > handled';

interface TrainRow extends TrainFence {
  definition: string;
  wakeups: number;
}

function toRow({ id, revision, ...train }: StoredTrain) {
  return {
    id,
    revision,
    system: train.system ?? null,
    undo_of: train.undoOf ?? null,
    is_open: !train.closed,
    definition: toJson(train),
  };
}

function toTrain({ id, revision, definition }: TrainRow): StoredTrain {
  return { ...fromJson<StoredTrain>(definition), id, revision };
}

/** Stores a new train. Returns false if its idempotency key is taken. */
export async function insertTrain(
  tx: Knex,
  train: StoredTrain,
  key?: string,
): Promise<boolean> {
  const inserted = await tx('trains')
    .insert({ ...toRow(train), idempotency_key: key ?? null, wakeups: 1 })
    .onConflict('idempotency_key')
    .ignore()
    .returning('id');
  markDue(
    tx,
    inserted.map(({ id }) => ({ kind: 'train', id })),
  );
  return inserted.length > 0;
}

/**
 * Replaces a train, wakes its coordinator, and returns its next revision.
 *
 * @param effects - `undo` is inserted, and `alerts` are sent
 * @throws TrainChangedError
 */
export async function updateTrain(
  tx: Knex,
  train: StoredTrain,
  now: Date,
  { undo, alerts = [] }: { undo?: StoredTrain; alerts?: Alert[] } = {},
): Promise<StoredTrain> {
  const { id, revision, members } = train;
  const next = { ...train, revision: revision + 1 };
  const updated = await tx('trains')
    .where({ id, revision })
    .update({ ...toRow(next), wakeups: tx.raw('wakeups + 1') });
  if (updated === 0) {
    throw new TrainChangedError(`Train ${id} was changed concurrently.`);
  }
  markDue(tx, [{ kind: 'train', id }]);
  if (undo) {
    await insertTrain(tx, undo);
  }
  if (alerts.length > 0) {
    // Each entry of the outbox belongs to a pipeline.
    await writeOutbox(
      tx,
      [{ pipelineId: members[0].pipelineId, entries: [], alerts }],
      now,
    );
  }
  return next;
}

/**
 * Wakes trains and their undos after a change to a member. The update locks the row of the train
 * in `fence`, so the change cannot run concurrently with a user's withdrawal of that train.
 *
 * @throws TrainChangedError
 */
export async function wakeTrains(
  tx: Knex,
  ids: string[],
  fence?: TrainFence,
): Promise<void> {
  const all = fence ? [...ids, fence.id] : ids;
  if (all.length === 0) {
    return;
  }
  const woken: TrainFence[] = await tx('trains')
    .whereIn('id', all)
    .orWhereIn('undo_of', all)
    .update({ wakeups: tx.raw('wakeups + 1') })
    .returning(['id', 'revision']);
  if (
    fence &&
    !woken.some(it => it.id === fence.id && it.revision === fence.revision)
  ) {
    throw new TrainChangedError(`Train ${fence.id} was changed concurrently.`);
  }
  markDue(
    tx,
    woken.map(({ id }) => ({ kind: 'train', id })),
  );
}

/** Returns the number of changes so far, for {@link settleTrain}. Undefined if all are handled. */
export async function countWakeups(
  tx: Knex,
  id: string,
): Promise<number | undefined> {
  const row = await tx<TrainRow>('trains')
    .where({ id })
    .whereRaw(IS_DUE)
    .first('wakeups');
  return row?.wakeups;
}

/**
 * Marks the first `wakeups` changes of a train as handled. The counters only
 * grow, so a slow replica cannot mark a change as handled that it has not seen.
 */
export async function settleTrain(
  tx: Knex,
  id: string,
  wakeups: number,
): Promise<void> {
  await tx('trains')
    .where({ id })
    .where('handled', '<', wakeups)
    .update({ handled: wakeups });
}

export function dueTrains(tx: Knex, limit: number): Promise<string[]> {
  return tx('trains').whereRaw(IS_DUE).orderBy('id').limit(limit).pluck('id');
}

export async function getTrain(
  tx: Knex,
  where: { id: string } | { idempotency_key: string },
): Promise<StoredTrain | undefined> {
  const row = await tx('trains').where(where).first<TrainRow | undefined>();
  return row && toTrain(row);
}

/** Newest first. */
export function listTrains(
  tx: Knex,
  query: { system?: string; limit: number; cursor?: string },
): Promise<Page<StoredTrain>> {
  const select = tx('trains').where(
    query.system ? { system: query.system } : {},
  );
  return readPage(
    select,
    { columns: { id: 'string' }, direction: 'desc' },
    query,
    toTrain,
  );
}

export async function listMemberships(
  tx: Knex,
  trainId: string,
): Promise<Array<TrainMembership & { pipelineId: string }>> {
  const rows: Row[] = await tx(trainMembers.name).where({ train_id: trainId });
  return rows.map(row => ({
    ...trainMembers.fromRow(row),
    pipelineId: String(row.pipeline_id),
  }));
}

/** Lists the promotions of the trains, oldest first. */
export async function listTrainPromotions(
  tx: Knex,
  trainIds: string[],
): Promise<TrainPromotion[]> {
  const rows: Row[] = await tx(promotions.name)
    .whereIn('train_id', trainIds)
    .orderBy(['created_at', 'id'])
    .select([...promotions.columns, 'plan']);
  return rows.map(row => {
    const { replaces, actual } = fromJson<PromotionPlan>(String(row.plan));
    return { ...promotions.fromRow(row), replaces, actual };
  });
}

/** Reads freight of several pipelines, which can share an ID. */
export async function readFreightOf(
  tx: Knex,
  pipelineIds: string[],
  ids: string[],
): Promise<Array<Freight & { pipelineId: string }>> {
  const rows: Row[] = await tx(freight.name)
    .where(keyIn(tx, 'pipeline_id', pipelineIds))
    .where(keyIn(tx, 'id', ids))
    .select([...new Set(['pipeline_id', ...freight.columns])]);
  return rows.map(row => ({
    ...freight.fromRow(row),
    pipelineId: String(row.pipeline_id),
  }));
}

import {
  OriginNote,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  NotesRow,
  readSubscriptionNotes,
  replaceSubscriptions,
  SubscriptionNotes,
  toNotes,
} from '../freight/subscriptions';
import { sortedBy } from '../sql/batchedReads';
import { compact } from '../sql/rows';
import { SubscriptionState } from '../types';
import { wakePipelines } from './pipelineLinks';

type Origins = Pick<Pipeline, 'origins'>;

/** Whether the document still has the subscription of a stored state. */
export function isSubscribed(
  { origins }: Origins,
  { origin, index }: Pick<SubscriptionState, 'origin' | 'index'>,
): boolean {
  return origins.some(it => it.name === origin && it.subscriptions[index]);
}

/** Explains why the document's subscriptions discover no freight. */
export function originNotesOf(
  pipeline: Origins,
  states: SubscriptionNotes[],
): OriginNote[] {
  return states
    .filter(state => isSubscribed(pipeline, state))
    .flatMap(({ origin, error, failingSince, outage, message, criteria }) => {
      const notes: OriginNote[] = [];
      const text = error ?? message;
      if (text !== undefined) {
        const failed = error !== undefined;
        notes.push(
          compact({
            origin,
            message: text,
            failed,
            since: failingSince,
            outage,
          }),
        );
      }
      if (criteria?.waiting) {
        notes.push({
          origin,
          message: criteria.waiting,
          failed: false,
          waiting: true,
        });
      }
      return notes;
    });
}

/** @param rows - of one pipeline, from `selectNotes` */
export function toOriginNotes(pipeline: Origins, rows: NotesRow[]) {
  const states = sortedBy(rows, ['origin', 'position']).map(toNotes);
  return originNotesOf(pipeline, states);
}

/**
 * Stores the results of an origin's polls, and wakes the pipeline if one starts or stops
 * failing. A changed error message does not wake it, because messages can contain a timestamp.
 */
export async function savePolls(
  tx: Knex,
  key: Pick<SubscriptionState, 'pipelineId' | 'origin'>,
  polled: SubscriptionState[],
  now: Date,
): Promise<void> {
  const states = polled.map(state =>
    state.error === undefined
      ? { ...state, failingSince: undefined, outage: undefined }
      : { ...state, failingSince: state.failingSince ?? now.toISOString() },
  );
  const failures = (all: SubscriptionNotes[]) =>
    JSON.stringify(
      all
        .filter(it => it.origin === key.origin && it.error !== undefined)
        .map(it => [it.index, it.failingSince, it.outage]),
    );
  const stored = await readSubscriptionNotes(tx, key.pipelineId);
  if (failures(stored) !== failures(states)) {
    await wakePipelines(tx, now, [key.pipelineId]);
  }
  await replaceSubscriptions(tx, key, states);
}

import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';
import { fromKnex, PgBoss } from 'pg-boss';
import { WakeRef } from '../../database/Store';
import { QUEUES } from './boss';

const KINDS = Object.keys(QUEUES) as Array<WakeRef['kind']>;

/** Puts into pg-boss what is to be looked at. */
export class Jobs {
  constructor(private readonly boss: Pick<PgBoss, 'insert'>) {}

  /** What is committed already: a job that waits will see it. */
  async insert(due: WakeRef[]): Promise<void> {
    for (const kind of KINDS) {
      const jobs = jobsOf(due, kind);
      if (jobs.length > 0) {
        await this.boss.insert(QUEUES[kind], jobs);
      }
    }
  }

  /**
   * What is not committed yet. A job that waits already may be taken before it
   * is, and see nothing of it.
   *
   * @returns the work of such jobs, to be put in again after the commit
   */
  async insertWithin(tx: Knex.Transaction, due: WakeRef[]): Promise<WakeRef[]> {
    const db = fromKnex(tx);
    const waiting: WakeRef[] = [];
    for (const kind of KINDS) {
      const jobs = jobsOf(due, kind);
      if (jobs.length > 0) {
        const inserted = new Set(
          await this.boss.insert(QUEUES[kind], jobs, { db, returnId: true }),
        );
        waiting.push(
          ...jobs
            .filter(({ id }) => !inserted.has(id))
            .map(({ data }) => ({ kind, id: data.id })),
        );
      }
    }
    return waiting;
  }
}

/** In the order of their ids, so that of two that put in the same neither waits for the other. */
function jobsOf(due: WakeRef[], kind: WakeRef['kind']) {
  return due
    .filter(ref => ref.kind === kind)
    .map(({ id }) => id)
    .sort()
    .map(id => ({
      id: randomUUID(),
      data: { id },
      singletonKey: id,
      group: { id },
    }));
}

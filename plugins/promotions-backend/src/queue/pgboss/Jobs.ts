import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';
import { fromKnex, PgBoss } from 'pg-boss';
import { WakeRef } from '../../database/Store';
import { QUEUES } from './boss';

const KINDS = Object.keys(QUEUES) as Array<WakeRef['kind']>;

/** Inserts due work into pg-boss. */
export class Jobs {
  constructor(private readonly boss: Pick<PgBoss, 'insert'>) {}

  /** For committed changes, which an already queued job will see. */
  async insert(due: WakeRef[]): Promise<void> {
    for (const kind of KINDS) {
      const jobs = jobsOf(due, kind);
      if (jobs.length > 0) {
        await this.boss.insert(QUEUES[kind], jobs);
      }
    }
  }

  /**
   * For uncommitted changes. An already queued job may start before the commit
   * and miss them.
   *
   * @returns the work of such jobs, to insert again after the commit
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
            .map(({ data, priority }) => ({
              kind,
              id: data.id,
              isUrgent: priority > 0,
            })),
        );
      }
    }
    return waiting;
  }
}

/** Sorted by ID, so that concurrent inserts cannot deadlock. */
function jobsOf(due: WakeRef[], kind: WakeRef['kind']) {
  return due
    .filter(ref => ref.kind === kind)
    .map(({ id, isUrgent }) => ({
      id: randomUUID(),
      data: { id },
      // A queued job of normal priority would otherwise suppress an urgent one.
      singletonKey: isUrgent ? `${id} urgent` : id,
      priority: isUrgent ? 1 : 0,
      group: { id },
    }))
    .sort((a, b) => (a.singletonKey < b.singletonKey ? -1 : 1));
}

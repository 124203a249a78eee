import { CheckAnswer } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { Database } from '../database';
import { isPostgres } from '../sql/dialect';
import { markDue } from '../scheduling/due';
import { wakeSteps, WORK } from '../leases/leases';
import { runningSteps, STEPS } from '../steps/steps';
import { checks } from '../tables/checks';

/** Finds work that is waiting on a forge, across all pipelines. */
export class WaitingStore {
  constructor(private readonly database: Database) {}

  /**
   * Returns the open pull requests with this number that stages show, in any
   * repository.
   */
  openRequests(
    number: number,
  ): Promise<Array<{ pipelineId: string; stage: string; url: string }>> {
    return this.database.single(async tx =>
      tx('conditions')
        // Must match the predicate of the partial index.
        .whereRaw("type = 'PullRequestOpen' and status = 'True'")
        .where('url', 'like', `%/${number}`)
        .select('pipeline_id as pipelineId', 'stage', 'url'),
    );
  }

  /**
   * Returns the pipelines in which one of these steps is waiting and another
   * step has output the commit.
   */
  waitingAfter(commit: string, uses: string[]): Promise<string[]> {
    return this.database.single(async tx => {
      const rows: Array<{ pipeline_id: string }> = await tx.union(
        (['promotion', 'task'] as const).map(kind => {
          const { table, isOpen } = WORK[kind];
          const { table: steps, owner } = STEPS[kind];
          return tx(table)
            .whereRaw(isOpen)
            .whereExists(runningSteps(tx, kind, uses, table))
            .whereExists(
              tx(steps)
                .whereRaw('?? = ??', [owner, `${table}.id`])
                .where(contains(tx, 'output', commit)),
            )
            .select('pipeline_id');
        }),
      );
      return rows.map(row => row.pipeline_id);
    });
  }

  /** Returns the check results that are not due yet and contain the text. */
  findCheckResults(
    text: string,
    now: Date,
  ): Promise<Array<CheckAnswer & { pipelineId: string }>> {
    return this.database.single(async tx => {
      const rows = await tx(checks.name)
        .where('ask_again_at', '>', now.getTime())
        .where(contains(tx, 'answer', text));
      return rows.map(row => ({
        ...checks.fromRow(row),
        pipelineId: row.pipeline_id,
      }));
    });
  }

  /**
   * Returns the pipelines in which the first request of a check gate is in
   * flight.
   */
  awaitingFirstResult(now: Date): Promise<string[]> {
    return this.database.single(async tx =>
      tx(checks.name)
        .where('ask_again_at', '>', now.getTime())
        .where({ answer: null, failures: 0 })
        .pluck('pipeline_id'),
    );
  }

  wakeSteps(pipelineId: string, uses: string[]): Promise<void> {
    return this.database.write(async tx =>
      markDue(tx, await wakeSteps(tx, pipelineId, uses)),
    );
  }
}

function contains(tx: Knex, column: string, text: string): Knex.Raw {
  return tx.raw(`${isPostgres(tx) ? 'strpos' : 'instr'}(??, ?) > 0`, [
    column,
    text,
  ]);
}

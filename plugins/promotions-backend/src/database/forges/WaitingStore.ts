import { CheckAnswer } from '@promotions/backstage-plugin-promotions-common/internal';
import { Database } from '../database';
import { fromJson } from '../sql/rows';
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
      const rows: Array<{ pipeline_id: string; output: string }> =
        await tx.unionAll(
          (['promotion', 'task'] as const).map(kind => {
            const { table, isOpen } = WORK[kind];
            const { table: steps, owner } = STEPS[kind];
            const waiting = tx(table)
              .whereRaw(isOpen)
              .whereExists(runningSteps(tx, kind, uses, table))
              .select('id', 'pipeline_id');
            return tx(steps)
              .join(waiting.as('waiting'), 'waiting.id', owner)
              .whereNotNull('output')
              .select('waiting.pipeline_id', 'output');
          }),
        );
      const found = rows.filter(({ output }) =>
        Object.values(fromJson<object>(output)).includes(commit),
      );
      return [...new Set(found.map(row => row.pipeline_id))];
    });
  }

  /** Returns the checks that are in flight, or whose next request is not due. */
  scheduledChecks(
    now: Date,
  ): Promise<Array<CheckAnswer & { pipelineId: string }>> {
    return this.database.single(async tx => {
      const rows = await tx(checks.name).where(
        'ask_again_at',
        '>',
        now.getTime(),
      );
      return rows.map(row => ({
        ...checks.fromRow(row),
        pipelineId: row.pipeline_id,
      }));
    });
  }

  wakeSteps(pipelineId: string, uses: string[]): Promise<void> {
    return this.database.write(async tx =>
      markDue(tx, await wakeSteps(tx, pipelineId, uses)),
    );
  }
}

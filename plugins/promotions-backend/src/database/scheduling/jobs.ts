import { Knex } from 'knex';
import { RunningJob } from '../types';

/** @internal */
export async function noteRunning(
  tx: Knex,
  running: RunningJob,
): Promise<void> {
  await tx<RunningJob>('running_jobs')
    .insert(running)
    .onConflict('job')
    .merge();
}

/** @internal */
export async function listRunning(tx: Knex): Promise<RunningJob[]> {
  return tx<RunningJob>('running_jobs').select('job', 'beat');
}

/**
 * @returns whether the job still had this heartbeat; true for only one
 * concurrent caller
 *
 * @internal
 */
export async function forgetRunning(
  tx: Knex,
  { job, beat }: RunningJob,
): Promise<boolean> {
  const gone = await tx<RunningJob>('running_jobs')
    .where({ job, beat })
    .delete();
  return gone > 0;
}

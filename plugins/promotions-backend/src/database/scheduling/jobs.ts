import { Knex } from 'knex';
import { RunningJob } from '../types';

export async function saveRunningJob(
  tx: Knex,
  running: RunningJob,
): Promise<void> {
  await tx<RunningJob>('running_jobs')
    .insert(running)
    .onConflict('job')
    .merge();
}

export async function listRunningJobs(tx: Knex): Promise<RunningJob[]> {
  return tx<RunningJob>('running_jobs').select('job', 'beat');
}

/**
 * @returns whether the job still had this heartbeat; true for only one
 * concurrent caller
 */
export async function deleteRunningJob(
  tx: Knex,
  { job, beat }: RunningJob,
): Promise<boolean> {
  const deleted = await tx<RunningJob>('running_jobs')
    .where({ job, beat })
    .delete();
  return deleted > 0;
}

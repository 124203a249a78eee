import { Case } from '../lib/Case';
import type { TraceLine } from '../replica/FaultPoints';
import { monotonic } from '../replica/FaultPoints';
import { sleep } from '../lib/until';
import { underLoad } from './underLoad';

/** So long that the case would fail if it had to wait for a lease to expire. */
const LEASE_MS = 120_000;
/** Allowed delay before released work resumes, generous for a busy machine. */
const MAX_HANDOVER_MS = 45_000;
const MOMENTS_MS = [50, 300, 700];

/**
 * On a graceful shutdown, a replica releases its leases, so the other need not
 * wait for them to expire.
 */
export const shutdownCases: Case[] = MOMENTS_MS.map(moment => ({
  name: `SIGTERM ${moment} ms into concurrent promotions`,
  async run(cluster, report) {
    // Keep steps running at all times.
    cluster.effects.delays.set('slow', 800);
    const [stopping] = cluster.replicas;
    let endedAt = Infinity;
    try {
      return await underLoad(cluster, report, {
        overrides: { leaseMs: LEASE_MS },
        meanwhile: async () => {
          await sleep(moment);
          await stopping.kill('SIGTERM');
          report.injected('SIGTERM');
          endedAt = monotonic();
        },
        extraChecks: trace => lateHandovers(trace, stopping.name, endedAt),
      });
    } finally {
      cluster.effects.delays.delete('slow');
    }
  },
}));

/** Finds work of the stopped replica that was not resumed promptly. */
function lateHandovers(
  trace: TraceLine[],
  ended: string,
  endedAt: number,
): string[] {
  const last = new Map<string, TraceLine>();
  const problems: string[] = [];
  for (const line of trace) {
    for (const { work, step } of line.steps ?? []) {
      const before = last.get(work);
      const waited = line.at - endedAt;
      if (
        before?.replica === ended &&
        line.replica !== ended &&
        waited > MAX_HANDOVER_MS
      ) {
        problems.push(
          `${step} of ${work} resumed ${(waited / 1000).toFixed(
            1,
          )} s after its worker stopped: the lease was not released`,
        );
      }
      last.set(work, line);
    }
  }
  return problems;
}

import { Case } from '../lib/Case';
import { sleep } from '../lib/until';
import { underLoad } from './underLoad';

const MINUTE = 60_000;
const FAULT_DELAY_MS = 500;

function skewedBy(minutes: number): Case {
  return {
    name: `clock of one replica skewed by ${minutes} min, and the other is killed`,
    run: (cluster, report) =>
      underLoad(cluster, report, {
        overrides: { clockOffsetsMs: [0, minutes * MINUTE] },
        meanwhile: async () => {
          report.injected('clock of one replica skewed');
          await sleep(FAULT_DELAY_MS);
          await cluster.replicas[0].kill('SIGKILL');
          report.injected('SIGKILL');
          cluster.replicas[0].start();
        },
      }),
  };
}

/** A replica with a skewed clock must not steal a valid lease. */
export const clockCases: Case[] = [1, -1, 10, -10].map(skewedBy);

import { Case } from '../lib/Case';
import { sleep } from '../lib/until';
import { crowd } from './crowd';

const MINUTE = 60_000;
const MIDDLE_MS = 500;

function wrongBy(minutes: number): Case {
  return {
    name: `clock of one replica skewed by ${minutes} min, and the other is killed`,
    run: (lane, report) =>
      crowd(lane, report, {
        overrides: { clockOffsetsMs: [0, minutes * MINUTE] },
        meanwhile: async () => {
          report.injected('clock of one replica skewed');
          await sleep(MIDDLE_MS);
          await lane.replicas[0].end('SIGKILL');
          report.injected('SIGKILL');
          lane.replicas[0].start();
        },
      }),
  };
}

/** A replica with a skewed clock must not steal a valid lease. */
export const clockCases: Case[] = [1, -1, 10, -10].map(wrongBy);

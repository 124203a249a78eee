import { Case } from '../lib/Case';
import { sleep } from '../lib/until';
import { crowd } from './crowd';

const MINUTE = 60_000;
const MIDDLE_MS = 500;

function wrongBy(minutes: number): Case {
  return {
    name: `clock of one replica wrong by ${minutes} min, and the other is killed`,
    run: (lane, report) =>
      crowd(lane, report, {
        overrides: { clockOffsetsMs: [0, minutes * MINUTE] },
        meanwhile: async () => {
          report.injected('clock of one replica wrong');
          await sleep(MIDDLE_MS);
          await lane.replicas[0].end('SIGKILL');
          report.injected('SIGKILL');
          lane.replicas[0].start();
        },
      }),
  };
}

/** A clock that is wrong must not take work away from who holds it. */
export const clockCases: Case[] = [1, -1, 10, -10].map(wrongBy);

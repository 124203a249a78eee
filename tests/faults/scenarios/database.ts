import { Case } from '../lib/Case';
import { ProxyState } from '../lib/Proxy';
import { sleep } from '../lib/until';
import { crowd } from './crowd';

/** About half of the concurrent steps have finished after this time. */
const MIDDLE_MS = 600;

function restarted(name: string, signal: NodeJS.Signals): Case {
  return {
    name: `PostgreSQL ${name} and restarted under load`,
    run: (lane, report) =>
      crowd(lane, report, {
        meanwhile: async () => {
          for (const pause of [MIDDLE_MS, 2 * MIDDLE_MS]) {
            await sleep(pause);
            await lane.restartDatabase(signal);
            report.injected(`PostgreSQL ${name}`);
          }
        },
      }),
  };
}

function cable(
  name: string,
  state: ProxyState,
  replicas: number[],
  leases: number,
): Case {
  return {
    name: `${name} for ${leases} leases`,
    run: (lane, report) =>
      crowd(lane, report, {
        meanwhile: async () => {
          await sleep(MIDDLE_MS);
          for (const n of replicas) {
            lane.cables[n].state = state;
            report.injected(name);
          }
          await sleep(leases * lane.options.leaseMs);
          for (const n of replicas) {
            lane.cables[n].state = 'open';
          }
        },
      }),
  };
}

/** Database restarts and network faults. */
export const databaseCases: Case[] = [
  restarted('killed', 'SIGQUIT'),
  restarted('shut down cleanly', 'SIGINT'),
  cable('connection of one replica broken', 'closed', [0], 0.1),
  cable('connection of one replica broken', 'closed', [0], 1.5),
  cable('connections of both replicas broken', 'closed', [0, 1], 1.5),
  cable('connection of one replica silent', 'silent', [0], 1.5),
  cable('connections of both replicas silent', 'silent', [0, 1], 1.5),
];

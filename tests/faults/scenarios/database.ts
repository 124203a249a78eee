import { Case } from '../lib/Case';
import { ProxyState } from '../lib/Proxy';
import { sleep } from '../lib/until';
import { underLoad } from './underLoad';

/** About half of the concurrent steps have finished after this time. */
const FAULT_DELAY_MS = 600;

function restarted(name: string, signal: NodeJS.Signals): Case {
  return {
    name: `PostgreSQL ${name} and restarted under load`,
    run: (cluster, report) =>
      underLoad(cluster, report, {
        meanwhile: async () => {
          for (const pause of [FAULT_DELAY_MS, 2 * FAULT_DELAY_MS]) {
            await sleep(pause);
            await cluster.restartDatabase(signal);
            report.injected(`PostgreSQL ${name}`);
          }
        },
      }),
  };
}

function networkFault(
  name: string,
  state: ProxyState,
  replicas: number[],
  leases: number,
): Case {
  return {
    name: `${name} for ${leases} leases`,
    run: (cluster, report) =>
      underLoad(cluster, report, {
        meanwhile: async () => {
          await sleep(FAULT_DELAY_MS);
          for (const n of replicas) {
            cluster.proxies[n].state = state;
            report.injected(name);
          }
          await sleep(leases * cluster.options.leaseMs);
          for (const n of replicas) {
            cluster.proxies[n].state = 'open';
          }
        },
      }),
  };
}

/** Database restarts and network faults. */
export const databaseCases: Case[] = [
  restarted('killed', 'SIGQUIT'),
  restarted('shut down cleanly', 'SIGINT'),
  networkFault('connection of one replica broken', 'closed', [0], 0.1),
  networkFault('connection of one replica broken', 'closed', [0], 1.5),
  networkFault('connections of both replicas broken', 'closed', [0, 1], 1.5),
  networkFault('connection of one replica silent', 'silent', [0], 1.5),
  networkFault('connections of both replicas silent', 'silent', [0, 1], 1.5),
];

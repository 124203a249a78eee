import { createBackend } from '@backstage/backend-defaults';
import { BackendFeature } from '@backstage/backend-plugin-api';
import { quickRootLogger } from '@promotions/testkit/logger';
import type { Command, Reply } from '../engine/process';

/** Starts a backend with Backstage's production services, configured by `--config`. */
export async function startProductionBackend(features: BackendFeature[]) {
  const backend = createBackend();
  [quickRootLogger, ...features].forEach(feature => backend.add(feature));
  await backend.start();
}

export function reply(message: Reply) {
  process.send?.(message);
}

/** Runs a production backend in the child process of a `Backend`, and reports its resource usage. */
export function runBackendProcess(features: BackendFeature[]): void {
  process.on('disconnect', () => process.exit(1));
  process.on('message', (command: Command) => {
    if (command === 'memory') {
      const { user, system } = process.cpuUsage();
      const rss = process.memoryUsage.rss();
      reply({ command, rss, cpuMs: (user + system) / 1e3 });
    }
  });
  startProductionBackend(features).then(
    () => reply({ command: 'ready' }),
    error => {
      console.error(error);
      process.exit(1);
    },
  );
}

/*
 * The backend under test: the plugin alone, with a recorder of its SQL
 * statements.
 */
import promotionsPlugin from '@promotions/backstage-plugin-promotions-backend';
import { reply, runBackendProcess } from '../lib/productionBackend';
import { Created, Recorded, Recorder } from './recorder';

/** Commands from the benchmark. */
export type Command = 'reset' | 'busy' | 'record' | 'recorded' | 'memory';

export type Reply =
  | { command: 'ready' | 'reset' | 'record' }
  | {
      command: 'busy';
      /** Number of committed transactions. */
      count: number;
      /** Number of transactions that changed a pipeline. */
      passes: number;
      firstPassAt: number;
      lastPassAt: number;
      created: Created[];
      finished: number;
      finishedAt: number;
    }
  | { command: 'recorded'; statements: Recorded[] }
  | {
      command: 'memory';
      rss: number;
      /** CPU time since the process started. */
      cpuMs: number;
    };

const recorder = new Recorder();
recorder.install();

process.on('message', (command: Command) => {
  if (command === 'reset') {
    recorder.reset();
    reply({ command });
  } else if (command === 'busy') {
    const { count, created, finished, finishedAt } = recorder;
    const { passes, firstPassAt, lastPassAt } = recorder;
    reply({
      command,
      count,
      created,
      finished,
      finishedAt,
      passes,
      firstPassAt,
      lastPassAt,
    });
  } else if (command === 'record') {
    recorder.start();
    reply({ command });
  } else if (command === 'recorded') {
    reply({ command, statements: recorder.stop() });
  }
});

runBackendProcess([promotionsPlugin]);

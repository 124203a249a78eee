import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { threadId } from 'node:worker_threads';
import { OffloadedFunctions } from '../OffloadedFunctions';

export const offloaded = new OffloadedFunctions(
  __filename,
  {
    threadId: (_: null) => threadId,
    fail(terminal: boolean) {
      throw terminal ? new TerminalError('Invalid') : new TypeError('Bug');
    },
    exit: (code: number) => process.exit(code),
    /** Sets the flag, and never returns. */
    block(started: Int32Array) {
      Atomics.store(started, 0, 1);
      Atomics.wait(started, 0, 1);
    },
    exhaustMemory(_: null) {
      for (const chunks = []; ;) {
        chunks.push(new Array(50_000).fill(0.5));
      }
    },
  },
  96,
);

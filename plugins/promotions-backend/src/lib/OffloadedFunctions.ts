import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import pLimit from 'p-limit';
import { abortable } from '@promotions/backstage-plugin-promotions-node/internal';

/** An idle worker is stopped after this time, to free its memory. */
const IDLE_MS = 60_000;

type Functions = Record<string, (input: any) => unknown>;

interface Call {
  name: string;
  input: unknown;
}

interface CallOptions {
  signal?: AbortSignal;
  /** Limits how long the call blocks the others. Excludes its time in the queue. */
  timeoutMs: number;
}

type Reply = { result: unknown } | { error: Error; terminal: boolean };

/**
 * Runs CPU-heavy functions in a worker thread, one call at a time. Inputs and
 * results are copied, so they must be plain data.
 */
export class OffloadedFunctions<F extends Functions> {
  readonly #queue = pLimit(1);
  #worker?: Worker;
  #idleTimer?: NodeJS.Timeout;

  /**
   * @param file - `__filename` of the module that creates this instance at its
   * top level. The worker loads that module, which needs no entry point of its
   * own in the build
   * @param maxHeapMb - Node.js ignores it if `--max-old-space-size` is set
   */
  constructor(
    private readonly file: string,
    functions: F,
    private readonly maxHeapMb: number,
  ) {
    if (workerData?.serves === file) {
      serve(functions);
    }
  }

  /** @throws TerminalError if the function does, or exceeds a limit */
  run<Name extends keyof F & string>(
    name: Name,
    input: Parameters<F[Name]>[0],
    { signal = new AbortController().signal, timeoutMs }: CallOptions,
  ): Promise<Awaited<ReturnType<F[Name]>>> {
    const queued = this.#queue(async () => {
      signal.throwIfAborted();
      const reply = await this.#send({ name, input }, signal, timeoutMs);
      if ('error' in reply) {
        const { error, terminal } = reply;
        throw terminal ? new TerminalError(error.message) : error;
      }
      return reply.result;
    });
    return abortable(queued, signal) as Promise<Awaited<ReturnType<F[Name]>>>;
  }

  async #send(
    call: Call,
    signal: AbortSignal,
    timeoutMs: number,
  ): Promise<Reply> {
    clearTimeout(this.#idleTimer);
    const worker = (this.#worker ??= this.#start());
    worker.ref();
    try {
      const reply = await abortable(replyTo(call, worker, timeoutMs), signal);
      worker.unref();
      this.#idleTimer = setTimeout(() => this.#stop(), IDLE_MS).unref();
      return reply;
    } catch (error) {
      await this.#stop();
      const { code } = error as NodeJS.ErrnoException;
      throw code === 'ERR_WORKER_OUT_OF_MEMORY'
        ? new TerminalError(
            `Processing the file needs more than ${this.maxHeapMb} MiB of memory. Split it into smaller files.`,
          )
        : error;
    }
  }

  #start(): Worker {
    const worker = new Worker(this.file, {
      workerData: { serves: this.file },
      resourceLimits: { maxOldGenerationSizeMb: this.maxHeapMb },
    });
    const discard = () => {
      if (this.#worker === worker) {
        this.#worker = undefined;
      }
    };
    return worker.on('error', discard).on('exit', discard);
  }

  async #stop() {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }
}

async function replyTo(
  call: Call,
  worker: Worker,
  timeoutMs: number,
): Promise<Reply> {
  const done = new AbortController();
  const failure = async (event: 'exit' | 'messageerror') => {
    const [cause] = await once(worker, event, done);
    throw new Error(`The worker thread failed (${event}: ${cause}).`);
  };
  const timeout = async () => {
    await sleep(timeoutMs, undefined, done);
    throw new TerminalError(
      `Processing the file takes more than ${
        timeoutMs / 1000
      } seconds. Split it into smaller files.`,
    );
  };
  worker.postMessage(call);
  // `once` rejects on an `error` event.
  const [reply] = await Promise.race([
    once(worker, 'message', done),
    failure('exit'),
    failure('messageerror'),
    timeout(),
  ]).finally(() => done.abort());
  return reply;
}

function serve(functions: Functions) {
  parentPort?.on('message', async ({ name, input }: Call) => {
    const send = (reply: Reply) => parentPort?.postMessage(reply);
    try {
      send({ result: await functions[name](input) });
    } catch (error) {
      send({ error: error as Error, terminal: error instanceof TerminalError });
    }
  });
}

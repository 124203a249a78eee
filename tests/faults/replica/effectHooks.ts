import childProcess, { ChildProcess } from 'node:child_process';
import http, { ClientRequest, IncomingMessage } from 'node:http';
import { FaultPoints } from './FaultPoints';

/** Identifies the calling replica to the effects server. */
export const REPLICA_HEADER = 'x-fault-replica';

/**
 * Adds fault points to mutating requests to the given host: before sending,
 * once the server has received the request, and after the response.
 */
export function hookRequests(
  points: FaultPoints,
  replica: string,
  host: string,
) {
  const original = http.request as (...args: unknown[]) => ClientRequest;
  http.request = function request(...args: unknown[]) {
    const [url, options] = args as [URL, http.RequestOptions];
    const method = options?.method ?? 'GET';
    const isEffect =
      url instanceof URL &&
      url.host === host &&
      !['GET', 'HEAD'].includes(method);
    if (!isEffect || !points.isRecording) {
      return original.apply(http, args);
    }
    options.headers = { ...options.headers, [REPLICA_HEADER]: replica };
    const label = `http: ${url.pathname.split('/').pop()}`;
    const occurrence = points.count(label);
    const reach = (moment: 'before' | 'during' | 'after') =>
      points.reach({ label, occurrence, moment });
    reach('before');
    const sent = original.apply(http, args);
    // The server sends HTTP 102 as soon as it has recorded the request.
    sent.once('information', () => reach('during'));
    sent.prependOnceListener('response', (response: IncomingMessage) => {
      response.prependOnceListener('end', () => reach('after'));
    });
    return sent;
  } as typeof http.request;
}

/** Adds fault points to git commands. */
export class GitHook {
  readonly #pushing = new Map<ChildProcess, number>();

  constructor(private readonly points: FaultPoints) {}

  install() {
    const original = childProcess.spawn as (...args: unknown[]) => ChildProcess;
    childProcess.spawn = ((...args: unknown[]) => {
      const [command, parameters] = args;
      return command === 'git' &&
        Array.isArray(parameters) &&
        parameters[0] !== '--version' &&
        this.points.isRecording
        ? this.#spawn(commandOf(parameters), () =>
            original.apply(childProcess, args),
          )
        : original.apply(childProcess, args);
    }) as typeof childProcess.spawn;
  }

  /** Called when the server has applied a push but not yet responded. */
  pushArrived() {
    for (const occurrence of this.#pushing.values()) {
      this.points.reach({ label: 'git: push', occurrence, moment: 'during' });
    }
  }

  #spawn(command: string, start: () => ChildProcess): ChildProcess {
    const { points } = this;
    const label = `git: ${command}`;
    const occurrence = points.count(label);
    points.reach({ label, occurrence, moment: 'before' });
    const child = start();
    if (command === 'push') {
      this.#pushing.set(child, occurrence);
    }
    child.prependOnceListener('close', () => {
      this.#pushing.delete(child);
      points.reach({ label, occurrence, moment: 'after' });
    });
    return child;
  }
}

/** The git subcommand, which follows the global options. */
function commandOf(parameters: unknown[]): string {
  for (let n = 0; n < parameters.length; n++) {
    const parameter = String(parameters[n]);
    if (parameter === '-c' || parameter === '-C') {
      n += 1;
    } else if (!parameter.startsWith('-')) {
      return parameter;
    }
  }
  return parameters.map(String).join(' ');
}

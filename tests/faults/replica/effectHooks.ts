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

/** A message to or from the process that starts the backend's programs. */
interface LauncherMessage {
  id: number;
  launch?: { command: string; args: string[] };
  result?: unknown;
}

/** Adds fault points to git commands. */
export class GitHook {
  /** The occurrences of the running pushes. */
  readonly #pushing = new Set<number>();

  constructor(private readonly points: FaultPoints) {}

  install() {
    const original = childProcess.spawn as (...args: unknown[]) => ChildProcess;
    childProcess.spawn = ((...args: unknown[]) => {
      const child = original.apply(childProcess, args);
      if (child.connected) {
        this.#hookLauncher(child);
      }
      return child;
    }) as typeof childProcess.spawn;
  }

  /** Called when the server has applied a push but not yet responded. */
  pushArrived() {
    for (const occurrence of this.#pushing) {
      this.points.reach({ label: 'git: push', occurrence, moment: 'during' });
    }
  }

  #hookLauncher(launcher: ChildProcess) {
    const onExit = new Map<number, () => void>();
    const send = launcher.send.bind(launcher);
    launcher.send = (message: LauncherMessage) => {
      const { command, args = [] } = message.launch ?? {};
      const isGit = command === 'git' && args[0] !== '--version';
      if (isGit && this.points.isRecording) {
        onExit.set(message.id, this.#begin(commandOf(args)));
      }
      return send(message);
    };
    launcher.prependListener('message', ({ id, result }: LauncherMessage) => {
      if (result) {
        onExit.get(id)?.();
        onExit.delete(id);
      }
    });
  }

  /** @returns a function to call when the command has exited */
  #begin(command: string): () => void {
    const { points } = this;
    const label = `git: ${command}`;
    const occurrence = points.count(label);
    points.reach({ label, occurrence, moment: 'before' });
    if (command === 'push') {
      this.#pushing.add(occurrence);
    }
    return () => {
      if (command === 'push') {
        this.#pushing.delete(occurrence);
      }
      points.reach({ label, occurrence, moment: 'after' });
    };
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

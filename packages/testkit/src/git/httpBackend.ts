import { readFile } from 'node:fs/promises';
import { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isolatedEnvironment } from './git';
import { launchGit } from './launchGit';

/** One request to a repository over git's smart HTTP protocol. */
export interface HttpBackendCall {
  /** Directory of the bare repositories. */
  root: string;
  /** Path below the root, such as `/podinfo.git/info/refs`. */
  path: string;
  /** Without the question mark. */
  query: string;
  user?: string;
  env: Record<string, string>;
  /** Awaited after git has finished, before the response is sent. */
  beforeResponse?: () => Promise<void>;
}

// Time for a fully received push to finish on shutdown.
const GRACE_MS = 2_000;

/**
 * Git's response to the first request of each fetch, by the content of the
 * repository's configuration. In protocol version 2, it depends on nothing else.
 */
const capabilities = new Map<string, Buffer>();

/** Serves requests by running `git http-backend` as a CGI program. */
export class HttpBackend {
  /** For each running request, a function that ends it. */
  readonly #running = new Set<() => Promise<void>>();

  async serve(
    req: IncomingMessage,
    res: ServerResponse,
    call: HttpBackendCall,
  ): Promise<void> {
    const key = await capabilitiesKey(req, call);
    if (req.destroyed) {
      return;
    }
    const output =
      (key && capabilities.get(key)) || (await this.#run(req, call));
    if (key && output.includes('version 2')) {
      capabilities.set(key, output);
    }
    await call.beforeResponse?.();
    sendCgiResponse(res, output);
  }

  async #run(req: IncomingMessage, call: HttpBackendCall): Promise<Buffer> {
    const env = { ...isolatedEnvironment(), ...cgi(req, call), ...call.env };
    const termination = new AbortController();
    const result = buffer(req).then(
      input =>
        launchGit({ args: ['http-backend'], env, input }, termination.signal),
      // The connection closed before the end of the request.
      () => ({ stdout: Buffer.alloc(0) }),
    );
    const stop = async () => {
      if (!req.complete) {
        req.destroy();
      }
      // git forwards the signal to its child processes.
      const timer = setTimeout(() => termination.abort(), GRACE_MS);
      await result;
      clearTimeout(timer);
    };
    this.#running.add(stop);
    const { stdout } = await result;
    this.#running.delete(stop);
    return stdout;
  }

  /** Stops the running git processes and waits for them to exit. */
  async stop(): Promise<void> {
    await Promise.all([...this.#running].map(stop => stop()));
  }
}

async function capabilitiesKey(
  req: IncomingMessage,
  { root, path, query }: HttpBackendCall,
): Promise<string | undefined> {
  const repository = /^\/([\w-]+\.git)\/info\/refs$/.exec(path)?.[1];
  return repository &&
    query === 'service=git-upload-pack' &&
    req.headers['git-protocol'] === 'version=2'
    ? readFile(join(root, repository, 'config'), 'utf8').catch(() => undefined)
    : undefined;
}

function cgi(
  req: IncomingMessage,
  call: HttpBackendCall,
): Record<string, string> {
  const header = (name: string) => String(req.headers[name] ?? '');
  return {
    GIT_PROJECT_ROOT: call.root,
    GIT_HTTP_EXPORT_ALL: '1',
    REQUEST_METHOD: req.method ?? 'GET',
    PATH_INFO: call.path,
    QUERY_STRING: call.query,
    CONTENT_TYPE: header('content-type'),
    REMOTE_ADDR: req.socket.remoteAddress ?? '',
    GIT_PROTOCOL: header('git-protocol'),
    // Without CONTENT_LENGTH, git reads the body until EOF.
    ...(req.headers['content-encoding'] && {
      HTTP_CONTENT_ENCODING: header('content-encoding'),
    }),
    ...(call.user && { REMOTE_USER: call.user }),
  };
}

function sendCgiResponse(res: ServerResponse, output: Buffer): void {
  const headEnd = output.indexOf('\r\n\r\n');
  if (headEnd < 0) {
    res.writeHead(500).end();
    return;
  }
  const headers: Record<string, string> = {};
  for (const line of output.toString('latin1', 0, headEnd).split('\r\n')) {
    const colon = line.indexOf(':');
    headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
  }
  const { status = '200', ...rest } = headers;
  res.writeHead(parseInt(status, 10), rest);
  res.end(output.subarray(headEnd + 4));
}

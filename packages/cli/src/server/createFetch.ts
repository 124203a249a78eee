import {
  describeMissingTls,
  VERSION_HEADER,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import { Io, print } from '../io';
import { versionWarning } from '../version';

const REQUEST_TIMEOUT_MS = 60_000;

/** An error response, or no response if `status` is absent. */
export class RequestError extends CliError {
  constructor(
    outcome: CliError['outcome'],
    message: string,
    readonly status?: number,
    /** Whether the same request can succeed later. */
    readonly transient = false,
  ) {
    super(outcome, message, status ? { status } : {});
  }
}

/** Creates a `fetch` that reports each failure with its cause and exit code. */
export function createFetch(io: Io, token: string | undefined): typeof fetch {
  let transport: Promise<typeof fetch> | undefined;
  let isVersionChecked = false;
  return async (input, init) => {
    const { origin } = new URL(String(input));
    const send = await (transport ??= createTransport(io.env));
    const timeout = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    let response: Response;
    let text: string;
    try {
      response = await send(input, {
        ...init,
        // A redirect could take the token to another server.
        redirect: 'manual',
        signal: AbortSignal.any([io.signal, timeout]),
      });
      text = await response.text();
    } catch (error) {
      throw io.signal.aborted
        ? new CliError('interrupted', 'Interrupted.')
        : networkError(origin, timeout.reason ?? error);
    }
    const { status, ok } = response;
    // Some gateways repeat the request's headers in their errors.
    const body = parseJson(
      token && !ok ? text.replaceAll(token, '[token]') : text,
    );
    // A response without the header comes from a gateway or from Backstage's authentication.
    const reported = response.headers.get(VERSION_HEADER);
    if (!isVersionChecked && reported) {
      isVersionChecked = true;
      const warning = versionWarning(reported);
      if (warning) {
        print(io.stderr, warning);
      }
    }
    if (status === 409 && body?.decision) {
      return Response.json(body, { status });
    }
    if (ok && (body || status === 204)) {
      return new Response(text || undefined, { status });
    }
    throw responseError(origin, response, body?.error?.message, Boolean(token));
  };
}

/** The `fetch` of Node.js ignores the proxy variables. */
async function createTransport(env: Io['env']): Promise<typeof fetch> {
  const httpProxy = env.http_proxy || env.HTTP_PROXY;
  const httpsProxy = env.https_proxy || env.HTTPS_PROXY;
  if (!httpProxy && !httpsProxy) {
    return fetch;
  }
  const { createProxyFetch } = await import('./createProxyFetch');
  const noProxy = env.no_proxy || env.NO_PROXY;
  return createProxyFetch({ httpProxy, httpsProxy, noProxy });
}

function parseJson(
  text: string,
): { decision?: unknown; error?: { message?: string } } | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function networkError(origin: string, error: Error): RequestError {
  let cause: NodeJS.ErrnoException = error;
  while (cause.cause instanceof Error) {
    cause = cause.cause;
  }
  const text = `${cause.message || cause.code}.`;
  const misconfiguration = /CERT|SIGNATURE/.test(String(cause.code))
    ? `${text} For a private CA, set NODE_EXTRA_CA_CERTS.`
    : describeMissingTls(text);
  return new RequestError(
    'unreachable',
    `Cannot reach ${origin}: ${misconfiguration ?? text}`,
    undefined,
    !misconfiguration,
  );
}

function responseError(
  origin: string,
  { status, headers }: Response,
  message: string | undefined,
  hasToken: boolean,
): RequestError {
  if (status >= 500 || status === 408 || status === 429) {
    const cause = message ? `: ${message}` : '.';
    const text = `${origin} returned HTTP ${status}${cause}`;
    return new RequestError('unreachable', text, status, true);
  }
  if (status === 401) {
    const text = hasToken
      ? 'The server rejected the token. Check that it is valid and has not expired.'
      : 'The server requires a token. Set PROMOTIONS_TOKEN.';
    return new RequestError('refused', text, status);
  }
  if (message && status >= 400) {
    const refused = status === 403 || status === 409;
    return new RequestError(refused ? 'refused' : 'usage', message, status);
  }
  const target = headers.get('location')?.split(/[?#]/)[0];
  const cause = target
    ? `redirects to ${target}`
    : `returned HTTP ${status} without a response of the Promotions API`;
  return new RequestError(
    'unreachable',
    `${origin} ${cause}. Set PROMOTIONS_URL to the URL of the Backstage backend.`,
    status,
  );
}

import { HostError, hostFailureOfStatus } from '../network/hostFailure';
import { OutboundResponse } from '../outbound';
import { z } from 'zod';

// Swallows parse errors, which would quote the response: a proxy may echo
// credentials in it.

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Ignores the content type, because ECR sends JSON as `text/plain`. */
export function readJson<T>(
  response: OutboundResponse,
  schema: z.ZodType<T>,
  expected: string,
): T {
  const { data } = schema.safeParse(parseJson(response.body));
  if (data === undefined) {
    throw unexpectedResponse(response, expected);
  }
  return data;
}

export function unexpectedResponse(
  { body }: OutboundResponse,
  expected: string,
): Error {
  const found = /^\s*</.test(body) ? 'a web page' : 'an unexpected response';
  return new Error(
    `Expected ${expected} from the registry, but received ${found}. Check the URL, and that no proxy or sign-in page intercepts it.`,
  );
}

export const isRefusal = (status: number) => status === 401 || status === 403;

/**
 * Converts an HTTP error status to an actionable error.
 *
 * @param isLoginRejected - whether the credentials are invalid for the whole registry
 */
export function statusError(
  status: number,
  credentials?: 'grant' | 'cloud',
  isLoginRejected = false,
): Error {
  return new HostError(
    describeStatus(status, credentials),
    isLoginRejected
      ? 'credentialsRejected'
      : hostFailureOfStatus(status, false),
    { httpStatus: status },
  );
}

function describeStatus(status: number, credentials?: 'grant' | 'cloud') {
  if (isRefusal(status)) {
    if (credentials === 'cloud') {
      return `The registry rejected the backend's cloud identity (${status}). Check the repository name, and ask an administrator whether the identity has pull access.`;
    }
    return credentials
      ? `The registry rejected the credentials (${status}). Check the repository name, and ask an administrator whether the grant's \`credentials\` are valid and have pull access.`
      : `The registry requires credentials (${status}). Check the repository name, or ask an administrator to add \`credentials\` to its grant.`;
  }
  if (status === 412) {
    return "A policy of the registry blocks the request (412). Check the artifact's scan results and signatures there.";
  }
  return status === 404
    ? 'Repository not found in the registry (404). Check its name, or push the first version.'
    : `The registry returned HTTP ${status}. The request will be retried.`;
}

const MINUTE = 60_000;

/**
 * Returns the delay that a rate-limited registry requests, in milliseconds and
 * capped at one hour.
 */
export function retryDelayOf({
  status,
  headers,
}: OutboundResponse): number | undefined {
  const after = headers['retry-after'];
  if (status !== 429 && !(status === 503 && after)) {
    return undefined;
  }
  const ms = /^\d+$/.test(after)
    ? Number(after) * 1000
    : Date.parse(after) - Date.now();
  return Number.isNaN(ms) ? MINUTE : Math.min(Math.max(ms, 1000), 60 * MINUTE);
}

/** Extracts the token service URL from a Bearer challenge, if there is one. */
export function tokenService(header = ''): URL | undefined {
  const [, bearer = ''] = /(?:^|,)\s*Bearer\s(.*)/i.exec(header) ?? [];
  const parameter = (name: string) => {
    const found = new RegExp(
      `(?:^|[\\s,])${name}=(?:"([^"]*)"|([^\\s,]*))`,
      'i',
    ).exec(bearer);
    return found?.[1] ?? found?.[2] ?? '';
  };
  if (!URL.canParse(parameter('realm'))) {
    return undefined;
  }
  const url = new URL(parameter('realm'));
  for (const name of ['service', 'scope'].filter(parameter)) {
    url.searchParams.set(name, parameter(name));
  }
  return url;
}

const claimsSchema = z.object({ iat: z.number(), exp: z.number() });

/**
 * Returns the lifetime in seconds of a token without `expires_in`: that of its
 * claims if it is a JWT, or else the default of the distribution specification.
 */
export function lifetimeOf(token: string): number {
  const payload = Buffer.from(token.split('.')[1] ?? '', 'base64url');
  const { data } = claimsSchema.safeParse(parseJson(payload.toString()));
  return data ? data.exp - data.iat : 60;
}

import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { PollConfig } from '../Sender';
import { ConnectionError } from '@promotions/backstage-plugin-promotions-node/internal';
import { checkedFetch } from '../../../outbound/fetch';
import { systemLookup } from '../../../outbound/lookup';
import { redactUrl } from '../../../outbound/urls';

/**
 * Maximum size of a response. Ten thousand applications need about half of it.
 */
const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

/** The list format of both APIs. `items` may be `null` for an empty list. */
const listSchema = z.looseObject({
  items: z.array(z.unknown()).nullable(),
  metadata: z.looseObject({ continue: z.string().optional() }).prefault({}),
});

/** Node.js error codes for untrusted certificates. */
const UNTRUSTED =
  /^(UNABLE_TO_|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT)/;

/** Thrown if the list endpoint returns 404. */
export class NoSuchListError extends Error {}

/**
 * Fetches a list. Administrators configure the URL, so it may point to any
 * address that a grant may.
 *
 * @throws NoSuchListError on 404, otherwise an Error that suggests a fix
 */
export async function list(
  pollConfig: PollConfig,
  path: string,
  query: Record<string, string | undefined>,
  signal: AbortSignal,
): Promise<{ items: unknown[]; next?: string }> {
  const url = new URL(pollConfig.url);
  url.pathname = `${url.pathname.replace(/\/+$/, '')}${path}`;
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) {
      url.searchParams.set(name, value);
    }
  }
  const token =
    pollConfig.token ?? (await contentOf(pollConfig.tokenFile))?.trim();
  const response = await checkedFetch(
    url,
    {
      headers: {
        accept: 'application/json',
        ...(token && { authorization: `Bearer ${token}` }),
      },
      maxBytes: MAX_RESPONSE_BYTES,
      timeoutMs: pollConfig.timeout,
      signal,
    },
    {
      rules: { allowLoopback: true },
      lookup: systemLookup,
      ca: await contentOf(pollConfig.caFile),
    },
  ).catch(error => {
    throw explainError(error, url);
  });
  if (response.status !== 200) {
    throw responseError(response, url);
  }
  try {
    const { items, metadata } = listSchema.parse(JSON.parse(response.body));
    return { items: items ?? [], next: metadata.continue || undefined };
  } catch (error) {
    throw new Error(
      `The response from ${redactUrl(
        url,
      )} is not a JSON list. Check that \`url\` is the address of the API.`,
      { cause: error },
    );
  }
}

async function contentOf(file: string | undefined) {
  return file === undefined
    ? undefined
    : readFile(file, 'utf8').catch(error => {
        throw new Error(`Cannot read file ${file}.`, { cause: error });
      });
}

/** Adds a suggested fix to certificate errors. */
function explainError(error: unknown, url: URL): unknown {
  const source = error instanceof ConnectionError ? error.cause : error;
  const { code } = (source ?? {}) as { code?: string };
  return UNTRUSTED.test(code ?? '')
    ? new Error(
        `The certificate of ${url.host} is not trusted. Set \`caFile\` to the file with its certificate authority.`,
        { cause: error },
      )
    : error;
}

const HINTS: Record<number, string> = {
  401: ' The token is missing, wrong or expired.',
  403: ' Grant this permission to the owner of the token.',
};

function responseError({ status, body }: OutboundResponse, url: URL): Error {
  const detail = errorMessageOf(body);
  const message = `${redactUrl(url)} returned ${status}${
    detail ? `: ${detail}.` : '.'
  }${HINTS[status] ?? ''}`;
  return status === 404 ? new NoSuchListError(message) : new Error(message);
}

/** Extracts the message from an error response of either API. */
function errorMessageOf(body: string): string | undefined {
  try {
    const { message } = JSON.parse(body);
    return typeof message === 'string'
      ? message.slice(0, 300).replace(/\.$/, '')
      : undefined;
  } catch {
    return undefined;
  }
}

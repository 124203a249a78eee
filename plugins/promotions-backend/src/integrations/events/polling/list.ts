import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { AskConfig } from '../Sender';
import { checkedFetch } from '../../../outbound/fetch';
import { systemLookup } from '../../../outbound/lookup';
import { shownUrl } from '../../../outbound/urls';

/** Of one answer. Ten thousand applications take about half of it. */
const MOST_BYTES = 64 * 1024 * 1024;

/** Both APIs answer so; where there is nothing, the items may be `null`. */
const answer = z.looseObject({
  items: z.array(z.unknown()).nullable(),
  metadata: z.looseObject({ continue: z.string().optional() }).prefault({}),
});

/** As Node.js names certificates that nobody it knows vouches for. */
const UNTRUSTED =
  /^(UNABLE_TO_|SELF_SIGNED_CERT_IN_CHAIN|DEPTH_ZERO_SELF_SIGNED_CERT)/;

/** An address that answers so has no such list. */
export class NoSuchListError extends Error {}

/**
 * Asks for a list. The address is one that administrators have configured, so
 * that it may lie anywhere where one of a grant may.
 *
 * @throws NoSuchListError, or Error that says what to do
 */
export async function list(
  ask: AskConfig,
  path: string,
  query: Record<string, string | undefined>,
  signal: AbortSignal,
): Promise<{ items: unknown[]; next?: string }> {
  const url = new URL(ask.url);
  url.pathname = `${url.pathname.replace(/\/+$/, '')}${path}`;
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) {
      url.searchParams.set(name, value);
    }
  }
  const token = ask.token ?? (await contentOf(ask.tokenFile))?.trim();
  const response = await checkedFetch(
    url,
    {
      headers: {
        accept: 'application/json',
        ...(token && { authorization: `Bearer ${token}` }),
      },
      maxBytes: MOST_BYTES,
      timeoutMs: ask.timeout,
      signal,
    },
    {
      rules: { allowLoopback: true },
      lookup: systemLookup,
      ca: await contentOf(ask.caFile),
    },
  ).catch(error => {
    throw understood(error, url);
  });
  if (response.status !== 200) {
    throw refused(response, url);
  }
  try {
    const { items, metadata } = answer.parse(JSON.parse(response.body));
    return { items: items ?? [], next: metadata.continue || undefined };
  } catch (error) {
    throw new Error(
      `The answer of ${shownUrl(
        url,
      )} is not a list in JSON. Check that \`url\` is the address of the API.`,
      { cause: error },
    );
  }
}

async function contentOf(file: string | undefined) {
  return file === undefined
    ? undefined
    : readFile(file, 'utf8').catch(error => {
        throw new Error(`The file ${file} cannot be read.`, { cause: error });
      });
}

/** What was thrown, in words that say what to do where that is known. */
function understood(error: unknown, url: URL): unknown {
  const { code } = error as { code?: string };
  return UNTRUSTED.test(code ?? '')
    ? new Error(
        `The certificate of ${url.host} is not trusted. Name the file with its certificate authority in \`caFile\`.`,
        { cause: error },
      )
    : error;
}

const HINTS: Record<number, string> = {
  401: ' The token is missing, wrong or expired.',
  403: ' Grant this permission to the owner of the token.',
};

function refused({ status, body }: OutboundResponse, url: URL): Error {
  const said = messageIn(body);
  const message = `${shownUrl(url)} answers ${status}${
    said ? `: ${said}.` : '.'
  }${HINTS[status] ?? ''}`;
  return status === 404 ? new NoSuchListError(message) : new Error(message);
}

/** What both APIs say about an error. */
function messageIn(body: string): string | undefined {
  try {
    const { message } = JSON.parse(body);
    return typeof message === 'string'
      ? message.slice(0, 300).replace(/\.$/, '')
      : undefined;
  } catch {
    return undefined;
  }
}

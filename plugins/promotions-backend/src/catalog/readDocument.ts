import { UrlReaderService } from '@backstage/backend-plugin-api';
import { NotModifiedError } from '@backstage/errors';
import { DocumentError } from '@promotions/backstage-plugin-promotions-common';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { messageOf } from '../lib/messageOf';

export type ReadResult =
  | { kind: 'unchanged' }
  | { kind: 'rateLimited' }
  | { kind: 'read'; text: string; etag?: string }
  | {
      kind: 'failed';
      error: DocumentError;
      /** Whether the host is unavailable, as opposed to refusing the request. */
      isOutage?: boolean;
    };

/** Backstage's URL readers report the status only in the message. */
const RATE_LIMITED = /, 429\b|\(rate limit exceeded\)/;
const REFUSED = /, 40[13]\b/;

/**
 * Reads a file unless its ETag is unchanged. Failures are returned as document
 * errors, not thrown.
 *
 * @param options - `name` identifies the file in messages. Reading stops after
 * `maxBytes`; the parser then reports the oversized document.
 */
export async function readDocument(
  reader: Pick<UrlReaderService, 'readUrl'>,
  url: string,
  options: {
    name: string;
    etag?: string;
    timeoutMs: number;
    maxBytes: number;
  },
): Promise<ReadResult> {
  const { name, etag, timeoutMs, maxBytes } = options;
  const timeout = new AbortController();
  try {
    const result = await resultWithin(
      timeoutMs,
      read(reader, url, { etag, maxBytes, signal: timeout.signal }),
    );
    if (result) {
      return result;
    }
    timeout.abort();
    return failed(
      `${name} timed out after ${
        timeoutMs / 1000
      } s. Check that the backend can reach it.`,
      { transient: true, isOutage: true },
    );
  } catch (error) {
    if (
      error instanceof NotModifiedError ||
      isNamed(error, 'NotModifiedError')
    ) {
      return { kind: 'unchanged' };
    }
    const cause = messageOf(error);
    if (RATE_LIMITED.test(cause)) {
      return { kind: 'rateLimited' };
    }
    if (isNamed(error, 'NotFoundError')) {
      return failed(
        `Document not found at ${name}. Check the entity's annotation.`,
      );
    }
    return failed(
      `Failed to read ${name}: ${cause}`,
      // Backstage's configuration does not allow reading from the host.
      isNamed(error, 'NotAllowedError')
        ? {}
        : { transient: true, isOutage: !REFUSED.test(cause) },
    );
  }
}

async function read(
  reader: Pick<UrlReaderService, 'readUrl'>,
  url: string,
  options: { etag?: string; signal: AbortSignal; maxBytes: number },
): Promise<ReadResult> {
  const response = await reader.readUrl(url, {
    etag: options.etag,
    signal: options.signal,
  });
  const { etag } = response;
  const chunks: Buffer[] = [];
  let length = 0;
  const stream = response.stream?.();
  if (!stream) {
    return {
      kind: 'read',
      text: legacyHookDecode(await response.buffer()),
      etag,
    };
  }
  for await (const chunk of stream) {
    chunks.push(Buffer.from(chunk));
    length += chunks[chunks.length - 1].length;
    // One extra byte is enough for the parser to reject the file.
    if (length > options.maxBytes) {
      stream.destroy?.();
      break;
    }
  }
  return { kind: 'read', text: legacyHookDecode(Buffer.concat(chunks)), etag };
}

function failed(
  message: string,
  { isOutage, ...more }: { transient?: true; isOutage?: boolean } = {},
): ReadResult {
  return {
    kind: 'failed',
    error: { path: '', line: 0, column: 0, message, ...more },
    isOutage,
  };
}

function isNamed(error: unknown, name: string): boolean {
  return error instanceof Error && error.name === name;
}

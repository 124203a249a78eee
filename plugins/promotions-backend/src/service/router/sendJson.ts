import { Response } from 'express';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';

/** Arrays with more items than this are streamed. */
const STREAMING_THRESHOLD = 200;

/** Number of characters per chunk. */
const CHUNK_SIZE = 64 * 1024;

/**
 * Sends a JSON response. Long arrays are streamed, so that serializing them
 * neither blocks other requests nor buffers the whole response.
 */
export async function sendJson(
  response: Response,
  body: object,
): Promise<void> {
  if (!Object.values(body).some(isLong)) {
    response.json(body);
    return;
  }
  response.type('json');
  try {
    await pipeline(Readable.from(toChunks(serialize(body))), response);
  } catch (error) {
    // The client has disconnected, or learns from the closed connection that
    // the response is incomplete.
    if (!response.destroyed) {
      response.destroy(error instanceof Error ? error : undefined);
    }
  }
}

function isLong(value: unknown): value is unknown[] {
  return Array.isArray(value) && value.length > STREAMING_THRESHOLD;
}

/** Yields fragments that concatenate to `JSON.stringify(body)`. */
function* serialize(body: object): Generator<string> {
  let prefix = '{';
  for (const [name, value] of Object.entries(body)) {
    if (value !== undefined) {
      yield `${prefix}${JSON.stringify(name)}:`;
      prefix = ',';
      if (isLong(value)) {
        yield* serializeArray(value);
      } else {
        yield JSON.stringify(value);
      }
    }
  }
  yield '}';
}

function* serializeArray(list: unknown[]): Generator<string> {
  let prefix = '[';
  for (const item of list) {
    yield `${prefix}${JSON.stringify(item)}`;
    prefix = ',';
  }
  yield ']';
}

async function* toChunks(all: Iterable<string>): AsyncGenerator<string> {
  let chunk = '';
  for (const text of all) {
    chunk += text;
    if (chunk.length >= CHUNK_SIZE) {
      yield chunk;
      chunk = '';
      await setImmediate();
    }
  }
  yield chunk;
}

import { Response } from 'express';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';

/** Arrays with more items than this are streamed. */
const LONG = 200;

/** Number of characters per chunk. */
const PART = 64 * 1024;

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
    await pipeline(Readable.from(parts(texts(body))), response);
  } catch (error) {
    // The client has disconnected, or learns from the closed connection that
    // the response is incomplete.
    if (!response.destroyed) {
      response.destroy(error instanceof Error ? error : undefined);
    }
  }
}

function isLong(value: unknown): value is unknown[] {
  return Array.isArray(value) && value.length > LONG;
}

/** Yields fragments that concatenate to `JSON.stringify(body)`. */
function* texts(body: object): Generator<string> {
  let before = '{';
  for (const [name, value] of Object.entries(body)) {
    if (value !== undefined) {
      yield `${before}${JSON.stringify(name)}:`;
      before = ',';
      if (isLong(value)) {
        yield* itemsOf(value);
      } else {
        yield JSON.stringify(value);
      }
    }
  }
  yield '}';
}

function* itemsOf(list: unknown[]): Generator<string> {
  let before = '[';
  for (const item of list) {
    yield `${before}${JSON.stringify(item)}`;
    before = ',';
  }
  yield ']';
}

async function* parts(all: Iterable<string>): AsyncGenerator<string> {
  let part = '';
  for (const text of all) {
    part += text;
    if (part.length >= PART) {
      yield part;
      part = '';
      await setImmediate();
    }
  }
  yield part;
}

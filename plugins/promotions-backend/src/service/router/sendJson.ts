import { Response } from 'express';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';

/** Items of a list beyond which an answer is written in parts. */
const LONG = 200;

/** Characters that are sent at once. */
const PART = 64 * 1024;

/**
 * Answers with JSON. A long list, of which each item may be large, is written
 * part by part: others are answered meanwhile, and it is never in memory as a
 * whole.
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
    // Whoever asked has gone, or learns from the connection that it is not all.
    if (!response.destroyed) {
      response.destroy(error instanceof Error ? error : undefined);
    }
  }
}

function isLong(value: unknown): value is unknown[] {
  return Array.isArray(value) && value.length > LONG;
}

/** Together what `JSON.stringify` gives for a plain object. */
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

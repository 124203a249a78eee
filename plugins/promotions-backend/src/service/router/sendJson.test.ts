import express from 'express';
import request, { Response } from 'supertest';
import { sendJson } from './sendJson';

async function respondWith(body: object) {
  const app = express();
  app.get('/', (_, response) => sendJson(response, body));
  return request(app).get('/').buffer(true).parse(text);
}

/** Returns the raw response text. */
function text(
  response: Response,
  done: (error: Error | null, body: string) => void,
) {
  let all = '';
  // The response is a stream during parsing, despite its type.
  const stream = response as unknown as NodeJS.ReadableStream;
  stream.setEncoding('utf8');
  stream.on('data', part => (all += part));
  stream.on('end', () => done(null, all));
}

describe('sendJson', () => {
  const items = (count: number) =>
    Array.from({ length: count }, (_, n) => ({
      n,
      name: `„${n}“`,
      none: undefined,
    }));

  it.each([
    ['short', 3],
    ['long', 5_000],
  ])('sends a %s body as JSON', async (_, count) => {
    const body = { at: 'now', gone: undefined, items: items(count), last: [] };
    const { body: written, headers } = await respondWith(body);
    expect(written).toBe(JSON.stringify(body));
    expect(headers['content-type']).toBe('application/json; charset=utf-8');
  });

  it('streams a long body in chunks', async () => {
    const { headers } = await respondWith({ items: items(5_000) });
    expect(headers['transfer-encoding']).toBe('chunked');
    const short = await respondWith({ items: items(3) });
    expect(short.headers).toHaveProperty('content-length');
  });
});

import express from 'express';
import request, { Response } from 'supertest';
import { sendJson } from './sendJson';

async function answerTo(body: object) {
  const app = express();
  app.get('/', (_, response) => sendJson(response, body));
  return request(app).get('/').buffer(true).parse(text);
}

/** As it is written. */
function text(
  response: Response,
  done: (error: Error | null, body: string) => void,
) {
  let all = '';
  // While it is parsed it is a stream, whatever its type says.
  const stream = response as unknown as NodeJS.ReadableStream;
  stream.setEncoding('utf8');
  stream.on('data', part => (all += part));
  stream.on('end', () => done(null, all));
}

describe('an answer', () => {
  const items = (count: number) =>
    Array.from({ length: count }, (_, n) => ({
      n,
      name: `„${n}“`,
      none: undefined,
    }));

  it.each([
    ['short', 3],
    ['long', 5_000],
  ])('that is %s is the JSON of its body', async (_, count) => {
    const body = { at: 'now', gone: undefined, items: items(count), last: [] };
    const { body: written, headers } = await answerTo(body);
    expect(written).toBe(JSON.stringify(body));
    expect(headers['content-type']).toBe('application/json; charset=utf-8');
  });

  it('is written in parts where it is long', async () => {
    const { headers } = await answerTo({ items: items(5_000) });
    expect(headers['transfer-encoding']).toBe('chunked');
    const short = await answerTo({ items: items(3) });
    expect(short.headers).toHaveProperty('content-length');
  });
});

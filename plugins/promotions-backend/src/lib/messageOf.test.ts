import { evaluateExpression } from '@promotions/backstage-plugin-promotions-common/internal';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { messageOf } from './messageOf';

function systemError(address: string) {
  return Object.assign(new Error(`connect ECONNREFUSED ${address}`), {
    code: 'ECONNREFUSED',
  });
}

function failed(message: string, cause?: unknown) {
  return new Error(message, { cause });
}

function cyclic() {
  const [a, b] = [failed('a'), failed('b')];
  a.cause = b;
  b.cause = a;
  return a;
}

function thrownBy(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}

describe('messageOf', () => {
  it.each<[string, unknown, string]>([
    ['the message', failed('It broke.'), 'It broke.'],
    [
      'the message with its cause',
      failed('fetch failed', systemError('127.0.0.1:9')),
      'fetch failed: connect ECONNREFUSED 127.0.0.1:9',
    ],
    [
      'the cause after a full sentence',
      failed('The registry request failed.', failed('It is closed')),
      'The registry request failed. Cause: It is closed',
    ],
    [
      'all errors of an AggregateError',
      failed(
        'fetch failed',
        Object.assign(
          new AggregateError([
            systemError('::1:9'),
            systemError('127.0.0.1:9'),
          ]),
          { code: 'ECONNREFUSED' },
        ),
      ),
      'fetch failed: connect ECONNREFUSED ::1:9; connect ECONNREFUSED 127.0.0.1:9',
    ],
    [
      'a string cause',
      failed('It broke', 'The disk is full'),
      'It broke: The disk is full',
    ],
    [
      'repeated text once',
      failed('a.yaml: No map', failed('No map', failed('a tab', 'a tab'))),
      'a.yaml: No map: a tab',
    ],
    [
      'a repeated error code once',
      failed('The host x cannot be found: ENOTFOUND.', {
        message: 'getaddrinfo ENOTFOUND x',
        code: 'ENOTFOUND',
      }),
      'The host x cannot be found: ENOTFOUND.',
    ],
    [
      'no timeout cause',
      failed(
        'It did not answer within 2 s.',
        new DOMException('The operation was aborted', 'TimeoutError'),
      ),
      'It did not answer within 2 s.',
    ],
    [
      'an expression error without its cause',
      thrownBy(() => evaluateExpression('a.b', { a: {} })),
      "Field 'b' not found.",
    ],
    [
      'the code of an error without a message',
      Object.assign(new Error(''), { code: 'EPIPE' }),
      'EPIPE',
    ],
    ['circular causes once', cyclic(), 'a: b'],
    [
      'a fallback for an empty message',
      failed(''),
      'Unknown error without a message.',
    ],
    ['text', 'no', 'no'],
    [
      'a non-error value as JSON',
      { a: 1 },
      'A non-error value was thrown: {"a":1}',
    ],
    [
      'URLs without credentials',
      failed(
        'Cloning failed',
        failed('https://bot:pw@git.example.com/a?b=c@d'),
      ),
      'Cloning failed: https://***@git.example.com/a?b=c@d',
    ],
  ])('returns %s', (_name, error, message) => {
    expect(messageOf(error)).toBe(message);
  });

  it('limits depth, width and length', () => {
    let deep = failed('0');
    for (let i = 1; i < 10_000; i++) {
      deep = failed(`error ${i}`, deep);
    }
    expect(messageOf(deep).split(': ')).toHaveLength(10);
    const wide = Array.from({ length: 10_000 }, (_, i) => failed(`no ${i}`));
    expect(messageOf(new AggregateError(wide)).split('; ')).toHaveLength(9);
    expect(messageOf(failed('x'.repeat(5_000)))).toHaveLength(2_001);
  });

  it('masks before truncating', () => {
    const message = messageOf(
      failed('x'.repeat(1_998), failed('s3cret')),
      text => text.replace('s3cret', '***'),
    );
    expect(message).toBe(`${'x'.repeat(1_998)}: …`);
  });

  it('includes the cause of a network failure', async () => {
    const server = createServer(request => request.socket.destroy());
    await new Promise<void>(resolve => {
      server.listen(0, '127.0.0.1', resolve);
    });
    const { port } = server.address() as AddressInfo;
    const error = await fetch(`http://127.0.0.1:${port}`).catch(e => e);
    await new Promise(resolve => server.close(resolve));
    expect(error.message).toBe('fetch failed');
    expect(messageOf(error)).toBe('fetch failed: other side closed');
  });
});

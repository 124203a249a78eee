import { evaluateExpression } from '@promotions/backstage-plugin-promotions-common/engine';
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

describe('what people are told of an error', () => {
  it.each<[string, unknown, string]>([
    ['its message', failed('It broke.'), 'It broke.'],
    [
      'its cause',
      failed('fetch failed', systemError('127.0.0.1:9')),
      'fetch failed: connect ECONNREFUSED 127.0.0.1:9',
    ],
    [
      'its cause, behind a sentence',
      failed('The registry was not asked.', failed('It is closed')),
      'The registry was not asked. Cause: It is closed',
    ],
    [
      'all that came together, and no name without a message',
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
      'a cause that is text',
      failed('It broke', 'The disk is full'),
      'It broke: The disk is full',
    ],
    [
      'nothing twice',
      failed('a.yaml: No map', failed('No map', failed('a tab', 'a tab'))),
      'a.yaml: No map: a tab',
    ],
    [
      'nothing twice, in other words',
      failed('The host x cannot be found: ENOTFOUND.', {
        message: 'getaddrinfo ENOTFOUND x',
        code: 'ENOTFOUND',
      }),
      'The host x cannot be found: ENOTFOUND.',
    ],
    [
      'nothing of a clock that ran out',
      failed(
        'It did not answer within 2 s.',
        new DOMException('The operation was aborted', 'TimeoutError'),
      ),
      'It did not answer within 2 s.',
    ],
    [
      'an expression in plain words alone',
      thrownBy(() => evaluateExpression('a.b', { a: {} })),
      "There is no 'b'.",
    ],
    ['a code', Object.assign(new Error(''), { code: 'EPIPE' }), 'EPIPE'],
    ['causes in a circle', cyclic(), 'a: b'],
    [
      'that it says nothing',
      failed(''),
      'An error without a message was thrown.',
    ],
    ['text', 'no', 'no'],
    [
      'something else',
      { a: 1 },
      'Something was thrown that is not an error: {"a":1}',
    ],
    [
      'no credentials in an address',
      failed(
        'Cloning failed',
        failed('https://bot:pw@git.example.com/a?b=c@d'),
      ),
      'Cloning failed: https://***@git.example.com/a?b=c@d',
    ],
  ])('is %s', (_name, error, message) => {
    expect(messageOf(error)).toBe(message);
  });

  it('has an end, whatever was thrown', () => {
    let deep = failed('0');
    for (let i = 1; i < 10_000; i++) {
      deep = failed(`error ${i}`, deep);
    }
    expect(messageOf(deep).split(': ')).toHaveLength(10);
    const wide = Array.from({ length: 10_000 }, (_, i) => failed(`no ${i}`));
    expect(messageOf(new AggregateError(wide)).split('; ')).toHaveLength(9);
    expect(messageOf(failed('x'.repeat(5_000)))).toHaveLength(2_001);
  });

  it('is clean before anything is cut off within a secret', () => {
    const message = messageOf(
      failed('x'.repeat(1_998), failed('s3cret')),
      text => text.replace('s3cret', '***'),
    );
    expect(message).toBe(`${'x'.repeat(1_998)}: …`);
  });

  it('is why a call over the network came to nothing', async () => {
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

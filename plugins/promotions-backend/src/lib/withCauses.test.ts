import { WinstonLogger } from '@backstage/backend-defaults/rootLogger';
import { Writable } from 'node:stream';
import { withCauses } from './withCauses';

describe('withCauses', () => {
  it('logs the causes of an error and keeps its other properties', () => {
    const lines: string[] = [];
    const transport = new Writable({
      objectMode: true,
      write: (info, _encoding, done) => {
        lines.push(info[Symbol.for('message')]);
        done();
      },
    });
    const logger = withCauses(
      WinstonLogger.create({
        // Winston recognizes a transport by its `log` method.
        transports: [Object.assign(transport, { log: () => {} })],
      }),
    ).child({ plugin: 'promotions' });
    const error = Object.assign(
      new TypeError('fetch failed', { cause: new Error('It is closed') }),
      { status: 7 },
    );
    logger.warn('Sending failed', error);
    logger.info('Sent', { count: 1 });
    expect(lines).toEqual([
      expect.stringContaining('Sending failed fetch failed: It is closed'),
      expect.stringContaining('Sent'),
    ]);
    expect(lines[0]).toContain('withCauses.test.ts');
    expect(lines[0]).toMatch(/status.*=7/);
    expect(lines[1]).toMatch(/count.*=1/);
  });
});

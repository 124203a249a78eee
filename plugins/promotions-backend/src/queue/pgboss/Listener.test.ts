import { mockServices } from '@backstage/backend-test-utils';
import { until } from '@promotions/testkit/engine';
import { ListenConnection, Listener } from './Listener';

/** A connection that never delivers notifications. */
class Silent implements ListenConnection {
  ended = false;
  async query() {}
  on() {}
  async end() {
    this.ended = true;
  }
}

describe('Listener', () => {
  const logger = mockServices.logger.mock();
  const notify = async () => {};

  it('stops immediately while connecting, and closes the late connection', async () => {
    let connected = (_: ListenConnection) => {};
    const listener = new Listener({
      connect: () =>
        new Promise(resolve => {
          connected = resolve;
        }),
      notify,
      logger,
    });
    listener.start();
    await listener.stop();
    const late = new Silent();
    connected(late);
    await until(() => late.ended);
    expect(listener.listening).toBe(false);
  });

  it('retries after a connect timeout', async () => {
    let tries = 0;
    const listener = new Listener({
      connect: () => {
        tries += 1;
        return new Promise(() => {});
      },
      notify,
      logger,
      timeoutMs: 5,
    });
    listener.start();
    await until(() => tries > 1);
    expect(listener.listening).toBe(false);
    await listener.stop();
  });
});

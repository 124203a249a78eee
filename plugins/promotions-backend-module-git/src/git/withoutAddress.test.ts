import { withoutAddress } from './withoutAddress';

describe('withoutAddress', () => {
  it('removes the host from a connection error', () => {
    const url = 'http://localhost:21380/git/orders.git';
    expect(
      withoutAddress(
        `fatal: unable to access '${url}/': Failed to connect to localhost port 21380 after 0 ms: Couldn't connect to server`,
        url,
      ),
    ).toBe(
      "fatal: unable to access 'git/orders/': Failed to connect after 0 ms: Couldn't connect to server",
    );
  });
});

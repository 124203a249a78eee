import { setTimeout as sleep } from 'node:timers/promises';
import { TestServer } from '@promotions/testkit/net';
import { entity, outbounds } from './__testUtils__/outbounds';

function outboundTo({ host }: TestServer) {
  const hosts = [{ host, allowLoopback: true }];
  return outbounds([{ name: 'a', hosts }]).outboundFor(entity);
}

describe('HostLimits', () => {
  it('limits concurrent requests per host', async () => {
    let running = 0;
    let maxRunning = 0;
    const busy = await TestServer.start(async () => {
      running += 1;
      maxRunning = Math.max(maxRunning, running);
      while (maxRunning < 8) {
        await sleep(5);
      }
      await sleep(20);
      running -= 1;
      return {};
    });
    const outbound = outboundTo(busy);
    await Promise.all(
      Array.from({ length: 30 }, () => outbound.fetch(busy.url, {})),
    );
    await busy.stop();
    expect(maxRunning).toBe(8);
  });

  it('aborts a queued request with its signal', async () => {
    const hung = await TestServer.start(() => undefined);
    const outbound = outboundTo(hung);
    const others = Array.from({ length: 8 }, () =>
      outbound.fetch(hung.url, { timeoutMs: 60_000 }).catch(() => {}),
    );
    const waiting = outbound.fetch(hung.url, {
      signal: AbortSignal.timeout(50),
    });
    await expect(waiting).rejects.toMatchObject({ name: 'TimeoutError' });
    await hung.stop();
    await Promise.all(others);
  });
});

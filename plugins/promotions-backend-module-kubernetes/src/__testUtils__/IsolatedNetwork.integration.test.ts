import { freePorts, TestServer } from '@promotions/testkit/net';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IsolatedNetwork } from './IsolatedNetwork';
import { until } from './until';

it('hides the ports of a program, and relays those that it needs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'network-'));
  const network = new IsolatedNetwork(folder);
  const outside = await TestServer.start(() => ({}));
  const [port] = await freePorts(1);
  const script = `http.createServer((_, response) => response.end()).listen(${port}, '127.0.0.1', () =>
    fetch('${outside.url}/' + Object.keys(os.networkInterfaces())))`;
  const program = await network.run(
    [Number(new URL(outside.url).port)],
    process.execPath,
    { eval: script },
  );
  try {
    const { path } = await until(() => {
      program.assertRunning();
      return outside.recorded[0];
    });

    expect(path).toBe('/lo');
    await expect(fetch(`http://127.0.0.1:${port}`)).rejects.toMatchObject({
      cause: { code: 'ECONNREFUSED' },
    });
  } finally {
    await program.stop();
    network.stop();
    await outside.stop();
    rmSync(folder, { recursive: true });
  }
});

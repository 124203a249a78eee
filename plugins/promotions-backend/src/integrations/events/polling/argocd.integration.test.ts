import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  application,
  applications,
  createPollingFixture,
  stopServers,
} from '../__testUtils__/polling';

afterEach(stopServers);

describeSqlite('polling Argo CD', databases => {
  const argoCd = async (
    answer: Parameters<typeof createPollingFixture>[2],
    options?: Parameters<typeof createPollingFixture>[3],
  ) =>
    createPollingFixture(await databases.create(), 'argocd', answer, options);

  it('trusts the certificate authority in caFile', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'asking-'));
    const [keyFile, caFile] = ['key.pem', 'ca.crt'].map(name =>
      path.join(folder, name),
    );
    execFileSync(
      'openssl',
      [
        'req',
        '-x509',
        '-newkey',
        'rsa:2048',
        '-nodes',
        '-days',
        '2',
        '-subj',
        '/CN=cluster',
        '-addext',
        'subjectAltName=IP:127.0.0.1',
        '-keyout',
        keyFile,
        '-out',
        caFile,
      ],
      { stdio: 'ignore' },
    );
    const server = createServer(
      { key: readFileSync(keyFile), cert: readFileSync(caFile) },
      (_, response) => response.end(applications(application('1.0.0')).body),
    );
    await new Promise<void>(resolve => {
      server.listen(0, '127.0.0.1', resolve);
    });
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    try {
      const withoutCa = await argoCd(() => undefined, { ask: { url } });
      await withoutCa.ask();
      expect(withoutCa.logger.warn).toHaveBeenCalledWith(
        expect.stringContaining(
          'Set `caFile` to the file with its certificate authority',
        ),
      );
      const api = await argoCd(() => undefined, { ask: { url, caFile } });
      expect(await api.ask()).toBe('Succeeded 1.0.0');
    } finally {
      server.close();
      rmSync(folder, { recursive: true });
    }
  });
});

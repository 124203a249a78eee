import { spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stringify } from 'yaml';

export interface RunningRegistry {
  url: string;
  stop(): Promise<void>;
}

/**
 * The registry exits when stdin closes, so it does not outlive this process.
 */
const SCRIPT = `command -v docker-registry >/dev/null || exit 127
exec 3<&0
(read _ <&3; kill $$) >/dev/null 2>&1 &
exec docker-registry serve config.yaml`;

const NOT_INSTALLED =
  'docker-registry is not on the PATH. Install it, on Debian or Ubuntu with `apt install docker-registry`.';

/**
 * Starts the real `docker-registry` on a free local port.
 *
 * @param overrides - top-level keys of its configuration
 * @throws Error with a one-line message
 */
export async function startRegistry(
  folder: string,
  overrides: object = {},
): Promise<RunningRegistry> {
  await mkdir(folder, { recursive: true });
  await writeFile(
    join(folder, 'config.yaml'),
    stringify({
      version: 0.1,
      log: { level: 'info', accesslog: { disabled: true } },
      storage: {
        filesystem: { rootdirectory: folder },
        delete: { enabled: true },
      },
      http: { addr: '127.0.0.1:0', relativeurls: true },
      ...overrides,
    }),
  );
  const child = spawn('/bin/sh', ['-c', SCRIPT], {
    cwd: folder,
    env: {
      PATH: process.env.PATH,
      NODE_ENV: process.env.NODE_ENV,
      OTEL_TRACES_EXPORTER: 'none',
    },
    stdio: ['pipe', 'ignore', 'pipe'],
  });
  const exited = new Promise(resolve => child.once('close', resolve));
  const stop = async () => {
    child.stdin.destroy();
    await exited;
  };
  return new Promise((resolve, reject) => {
    let last = '';
    createInterface(child.stderr).on('line', line => {
      last = line || last;
      const [, address] = /listening on ([\d.:]+)/.exec(line) ?? [];
      if (address) {
        resolve({ url: `http://${address}`, stop });
      }
    });
    child.once('error', () => reject(new Error(NOT_INSTALLED)));
    child.once('close', code =>
      reject(
        new Error(
          code === 127 ? NOT_INSTALLED : `docker-registry exited: ${last}`,
        ),
      ),
    );
  });
}

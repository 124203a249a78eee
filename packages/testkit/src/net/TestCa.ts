import { execFile } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** A private certificate authority. Needs `openssl`. */
export class TestCa {
  private constructor(private readonly folder: string) {}

  static async create(folder: string): Promise<TestCa> {
    await mkdir(folder, { recursive: true });
    const ca = new TestCa(folder);
    await ca.#create('ca', []);
    return ca;
  }

  /** Path of the CA's certificate. */
  get file(): string {
    return join(this.folder, 'ca.pem');
  }

  /** Issues a server certificate for a hostname or an IP address. */
  async issue(host: string) {
    await this.#create(host, [
      '-CA',
      'ca.pem',
      '-CAkey',
      'ca.key',
      '-addext',
      'basicConstraints=CA:FALSE',
      '-addext',
      `subjectAltName=${isIP(host) ? 'IP' : 'DNS'}:${host}`,
    ]);
    const certFile = join(this.folder, `${host}.pem`);
    const keyFile = join(this.folder, `${host}.key`);
    const [cert, key] = await Promise.all(
      [certFile, keyFile].map(file => readFile(file, 'utf8')),
    );
    return { cert, key, certFile, keyFile };
  }

  async #create(name: string, options: string[]) {
    await promisify(execFile)(
      'openssl',
      [
        'req',
        '-x509',
        '-nodes',
        '-days',
        '2',
        '-subj',
        `/CN=${name}`,
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:prime256v1',
        '-keyout',
        `${name}.key`,
        '-out',
        `${name}.pem`,
        ...options,
      ],
      { cwd: this.folder },
    );
  }
}

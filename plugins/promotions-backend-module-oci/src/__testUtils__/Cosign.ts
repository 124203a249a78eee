import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

const TRUSTED_ROOT =
  'application/vnd.dev.sigstore.trustedroot+json;version=0.1';

/** `bundle` is the default format of cosign 3, and `tag` that of cosign 2. */
export type Format = 'bundle' | 'tag';

/** Runs the real cosign with one key, and without a transparency log or TUF. */
export class Cosign {
  private constructor(private readonly folder: string) {}

  static async withNewKey(folder: string): Promise<Cosign> {
    mkdirSync(folder, { recursive: true });
    const cosign = new Cosign(folder);
    await cosign.#run('generate-key-pair');
    return cosign;
  }

  /** @param privateKey - PEM-encoded */
  static async withKey(folder: string, privateKey: string): Promise<Cosign> {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'key.pem'), privateKey);
    const cosign = new Cosign(folder);
    await cosign.#run(
      'import-key-pair',
      '--key=key.pem',
      '--output-key-prefix=cosign',
    );
    return cosign;
  }

  get publicKey(): string {
    return readFileSync(join(this.folder, 'cosign.pub'), 'utf8');
  }

  async sign(image: string, format: Format): Promise<void> {
    await this.#run('sign', ...signingFlags(format), image);
  }

  async attest(
    image: string,
    format: Format,
    type: string,
    predicate: object,
  ): Promise<void> {
    writeFileSync(join(this.folder, 'predicate'), JSON.stringify(predicate));
    await this.#run(
      'attest',
      '--predicate=predicate',
      `--type=${type}`,
      ...signingFlags(format),
      image,
    );
  }

  /** @throws Error if cosign finds no valid signature of the key */
  async verify(image: string, format: Format): Promise<void> {
    // An explicit trust root keeps cosign from downloading the public one.
    const root = { mediaType: TRUSTED_ROOT };
    writeFileSync(join(this.folder, 'root.json'), JSON.stringify(root));
    await this.#run(
      'verify',
      '--key=cosign.pub',
      '--insecure-ignore-tlog',
      '--trusted-root=root.json',
      formatFlag(format),
      image,
    );
  }

  #run(...args: string[]) {
    return promisify(execFile)('cosign', args, {
      cwd: this.folder,
      env: {
        PATH: process.env.PATH,
        NODE_ENV: process.env.NODE_ENV,
        HOME: this.folder,
        COSIGN_PASSWORD: '',
      },
    });
  }
}

function formatFlag(format: Format): string {
  return `--new-bundle-format=${format === 'bundle'}`;
}

function signingFlags(format: Format): string[] {
  return [
    '--yes',
    '--key=cosign.key',
    formatFlag(format),
    '--tlog-upload=false',
    '--use-signing-config=false',
  ];
}

import { execFile } from 'node:child_process';
import { appendFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Creates keys with the real `gpg` and `ssh-keygen`, and verifies with git. */
export class Keyring {
  #sshKeys = 0;

  private constructor(private readonly home: string) {}

  static async create(): Promise<Keyring> {
    const home = await mkdtemp(join(tmpdir(), 'keyring-'));
    // The default makes each use of a passphrase slow.
    await writeFile(join(home, 'gpg-agent.conf'), 's2k-count 65536\n');
    await writeFile(join(home, 'signers'), '');
    return new Keyring(home);
  }

  async remove(): Promise<void> {
    await this.#run('gpgconf', ['--kill', 'gpg-agent']);
    await rm(this.home, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Returns the private key of `Release Bot <email>`, created in 2020. */
  async gpgKey(
    email: string,
    { algorithm = 'ed25519', passphrase = '', expires = 'never' } = {},
  ): Promise<string> {
    const gpg = (...args: string[]) =>
      this.#run('gpg', [
        '--batch',
        '--pinentry-mode=loopback',
        '--passphrase',
        passphrase,
        '--faked-system-time=20200101T000000',
        ...args,
      ]);
    await gpg(
      '--quick-gen-key',
      `Release Bot <${email}>`,
      algorithm,
      'sign',
      expires,
    );
    return gpg('--armor', '--export-secret-keys', `<${email}>`);
  }

  gpgPublicKey(email: string): Promise<string> {
    return this.#run('gpg', ['--armor', '--export', `<${email}>`]);
  }

  /** Returns the private key, and allows it as a signer. */
  async sshKey(options = ['-t', 'ed25519'], passphrase = ''): Promise<string> {
    const file = join(this.home, `key-${this.#sshKeys++}`);
    await this.#run('ssh-keygen', [
      ...options,
      '-a',
      '1',
      '-N',
      passphrase,
      '-f',
      file,
    ]);
    const publicKey = await readFile(`${file}.pub`, 'utf8');
    await appendFile(join(this.home, 'signers'), `* ${publicKey}`);
    return readFile(file, 'utf8');
  }

  /** Runs git with these keys as the trusted ones. */
  git(repository: string, ...args: string[]): Promise<string> {
    const signers = `gpg.ssh.allowedSignersFile=${join(this.home, 'signers')}`;
    return this.#run('git', ['-C', repository, '-c', signers, ...args]);
  }

  async #run(command: string, args: string[]): Promise<string> {
    const { PATH, NODE_ENV } = process.env;
    const env = { PATH, NODE_ENV, HOME: this.home, GNUPGHOME: this.home };
    return (await promisify(execFile)(command, args, { env })).stdout.trim();
  }
}

import { ChildProcess, execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { until } from '../e2e/Demo';
import { blocksOf } from './manual';
import { NewApp } from './NewApp';
import { PackageSource } from './PackageSource';
import { killGroup, spawnGroup } from './processes';

const VERDACCIO = ['--yes', 'verdaccio@6.10.4'];
const CONFIG = {
  storage: './storage',
  auth: { htpasswd: { file: './htpasswd' } },
  packages: { '**': { access: '$authenticated', publish: '$authenticated' } },
};

/** Publishes the files in `release` to a Verdaccio that requires a token. */
export class RegistrySource implements PackageSource {
  readonly installOptions = '--no-vendor';
  #token = '';

  private constructor(
    private readonly folder: string,
    private readonly host: string,
    private readonly server: ChildProcess,
  ) {}

  static async serve(repository: string): Promise<RegistrySource> {
    const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'promotions-npm-'));
    fs.writeFileSync(path.join(cwd, 'config.yaml'), JSON.stringify(CONFIG));
    // Download it first, so that the download does not count towards the start timeout.
    execFileSync('npx', [...VERDACCIO, '--version'], { cwd });
    const [port] = await freePorts(1);
    const host = `127.0.0.1:${port}`;
    const server = spawnGroup(
      'npx',
      [...VERDACCIO, '--config', 'config.yaml', '--listen', host],
      { cwd, stdio: ['ignore', 'ignore', 'inherit'] },
    );
    const source = new RegistrySource(cwd, host, server);
    try {
      await source.#signUp();
      source.#publish(repository);
    } catch (error) {
      await source.stop();
      throw error;
    }
    return source;
  }

  async configure(app: NewApp): Promise<void> {
    const [, name, approve] = this.#commands();
    app.environment.NPM_TOKEN = this.#token;
    await app.shell(name);
    if (app.read('.yarnrc.yml').includes('npmMinimalAgeGate')) {
      await app.shell(approve);
    }
  }

  async stop(): Promise<void> {
    await killGroup(this.server);
    fs.rmSync(this.folder, { recursive: true, force: true });
  }

  async #signUp(): Promise<void> {
    const name = 'platform';
    const response = await until('the registry to start', () =>
      fetch(`http://${this.host}/-/user/org.couchdb.user:${name}`, {
        method: 'PUT',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ name, password: randomUUID() }),
      }),
    );
    this.#token = (await response.json()).token;
  }

  #publish(repository: string): void {
    const npmrc = path.join(this.folder, 'npmrc');
    fs.writeFileSync(npmrc, `//${this.host}/:_authToken=${this.#token}\n`);
    const [publish] = this.#commands();
    execFileSync('bash', ['-ec', publish], {
      cwd: repository,
      env: { ...process.env, npm_config_userconfig: npmrc },
      stdio: 'pipe',
    });
  }

  #commands(): string[] {
    return blocksOf(
      'docs/operations/install-options.md',
      'From your own registry',
      'sh',
    ).map(block =>
      block.replaceAll('https://npm.example.com', `http://${this.host}`),
    );
  }
}

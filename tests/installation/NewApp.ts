import { execFile, ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '@promotions/testkit/net';
import { importScript } from '../e2e/Demo';
import { AppKind, INSTALLATION_DAY, NO_LIMIT } from './apps';
import { PastRegistry } from './PastRegistry';
import { killGroup, spawnGroup } from './processes';

const root = path.resolve(__dirname, '../..');
const execute = promisify(execFile);

/** No token for a service of that Backstage, only for this test. */
export const TOKEN = 'a-token-of-the-installation-test';

/**
 * Nothing is compiled, and nobody but the registry is asked. None of it has to do
 * with the packages that are tried.
 */
const ENVIRONMENT = {
  YARN_ENABLE_SCRIPTS: 'false',
  YARN_ENABLE_TELEMETRY: 'false',
  YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
  YARN_TS_ENABLE_AUTO_TYPES: 'false',
  YARN_UNSAFE_HTTP_WHITELIST: '127.0.0.1',
};

/** A Backstage as `@backstage/create-app` makes it, in a folder of its own. */
export class NewApp {
  /** The environment of all its commands. */
  readonly environment: NodeJS.ProcessEnv;
  #backend?: ChildProcess;

  private constructor(
    /** The app's folder. Its sibling `promotions` links to this repository. */
    readonly folder: string,
    readonly url: string,
    private readonly registry: PastRegistry,
  ) {
    this.environment = {
      ...process.env,
      ...ENVIRONMENT,
      npm_config_registry: registry.url,
      YARN_NPM_REGISTRY_SERVER: registry.url,
    };
  }

  static async create(kind: AppKind): Promise<NewApp> {
    const parent = fs.mkdtempSync(path.join(os.tmpdir(), 'promotions-app-'));
    fs.symlinkSync(root, path.join(parent, 'promotions'), 'dir');
    const lastDay = kind.isUpdated ? NO_LIMIT : INSTALLATION_DAY;
    let backstageDay = lastDay;
    const upstream = await execute('npm', ['config', 'get', 'registry']);
    const registry = await PastRegistry.serve(upstream.stdout.trim(), name =>
      name.startsWith('@backstage/') ? backstageDay : lastDay,
    );
    const [port] = await freePorts(1);
    const app = new NewApp(
      path.join(parent, 'shop'),
      `http://localhost:${port}`,
      registry,
    );
    const creating = execute(
      'npx',
      [
        '--yes',
        `@backstage/create-app@${kind.createApp}`,
        '--skip-install',
        ...(kind.frontendOption ? [kind.frontendOption] : []),
      ],
      { cwd: parent, env: app.environment },
    );
    creating.child.stdin?.end('shop\n');
    await creating;
    app.#useOtherVersions();
    app.write(
      'app-config.local.yaml',
      JSON.stringify({
        app: { baseUrl: app.url },
        backend: {
          baseUrl: app.url,
          listen: { host: '127.0.0.1', port },
          auth: {
            externalAccess: [
              { type: 'static', options: { token: TOKEN, subject: 'test' } },
            ],
          },
        },
      }),
    );
    for (const name of ['.', 'packages/app', 'packages/backend']) {
      app.#changePackages(`${name}/package.json`, kind);
    }
    backstageDay = kind.day;
    await app.shell('yarn install');
    backstageDay = lastDay;
    return app;
  }

  read(file: string): string {
    return fs.readFileSync(path.join(this.folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    fs.writeFileSync(path.join(this.folder, file), text);
  }

  /** Runs commands as people type them, in the root folder of the app. */
  async shell(commands: string): Promise<void> {
    const { runDownloading } = await importScript(
      'scripts/lib/runDownloading.mjs',
    );
    const lines: string[] = [];
    const succeeded = await runDownloading(
      'bash',
      ['-euo', 'pipefail', '-c', commands],
      {
        cwd: this.folder,
        env: this.environment,
        print: (line: string) => lines.push(line),
      },
    );
    if (!succeeded) {
      throw new Error(['Failed:', commands, ...lines.slice(-60)].join('\n'));
    }
  }

  start(): void {
    const log = fs.openSync(path.join(this.folder, 'backend.log'), 'a');
    this.#backend = spawnGroup('yarn', ['workspace', 'backend', 'start'], {
      cwd: this.folder,
      env: { ...this.environment, NODE_ENV: 'development' },
      stdio: ['ignore', log, log],
    });
  }

  /** The end of what the backend has said, without the requests that it got. */
  log(): string {
    const all = this.#backend ? this.read('backend.log') : '';
    return all.replace(/^.*incomingRequest.*\n/gm, '').slice(-5_000);
  }

  async remove(): Promise<void> {
    await killGroup(this.#backend);
    this.registry.stop();
    fs.rmSync(path.dirname(this.folder), { recursive: true, force: true });
  }

  #changePackages(file: string, { without, isUpdated }: AppKind): void {
    const manifest = JSON.parse(this.read(file));
    for (const key of ['dependencies', 'devDependencies']) {
      const wanted = Object.entries(manifest[key] ?? {})
        .filter(([name]) => name !== without)
        .map(([name, range]) => [
          name,
          isUpdated && name.startsWith('@backstage/') ? '*' : range,
        ]);
      manifest[key] = Object.fromEntries(wanted);
    }
    this.write(file, JSON.stringify(manifest, null, 2));
  }

  /** What is not of Backstage may be as here. */
  #useOtherVersions(): void {
    const entries = fs
      .readFileSync(path.join(root, 'yarn.lock'), 'utf8')
      .split('\n\n');
    this.write(
      'yarn.lock',
      entries.filter(entry => !entry.startsWith('"@backstage/')).join('\n\n'),
    );
    const own = JSON.parse(this.read('package.json'));
    const here = JSON.parse(
      fs.readFileSync(path.join(root, 'package.json'), 'utf8'),
    );
    const others = Object.entries(here.resolutions).filter(
      ([name]) => !name.startsWith('@backstage/'),
    );
    // Of some versions, a file is missing or has to be compiled.
    Object.assign(own.resolutions, Object.fromEntries(others));
    this.write('package.json', JSON.stringify(own, null, 2));
  }
}

import { until } from '@promotions/testkit/engine';
import { freePorts } from '@promotions/testkit/net';
import { execFile, spawn } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Gitea exits when stdin closes, so it does not outlive this process. */
const SCRIPT = `exec 3<&0
(read _ <&3; kill -9 $$) >/dev/null 2>&1 &
exec gitea --config app.ini web >gitea.log 2>&1`;

const run = promisify(execFile);

export const PASSWORD = 'test-password-1';

type Settings = Record<string, Record<string, string | number | boolean>>;

/**
 * A real, offline Gitea on a free loopback port, with the administrator `admin`
 * and the private organization `acme`.
 */
export class TestGitea {
  private constructor(
    /** Plain HTTP address of the server. */
    readonly url: string,
    readonly folder: string,
    /** Access token of `admin`. */
    readonly token: string,
    readonly stop: () => Promise<void>,
  ) {}

  /**
   * @param overrides - settings of `app.ini`, by section
   * @param signsMerges - whether Gitea signs merges of signed commits
   */
  static async start(
    overrides: Settings = {},
    { signsMerges = false } = {},
  ): Promise<TestGitea> {
    const folder = await mkdtemp(join(tmpdir(), 'gitea-'));
    const [port] = await freePorts(1);
    const url = `http://127.0.0.1:${port}`;
    await writeFile(
      join(folder, 'app.ini'),
      configuration(folder, port, {
        ...(await hookSettings(folder)),
        ...(signsMerges && (await signingSettings(folder))),
        ...overrides,
      }),
    );
    const options = {
      cwd: folder,
      // Never set GIT_CONFIG_GLOBAL to /dev/null here: Gitea writes its global
      // git configuration, and as root that replaces the device with a file.
      env: {
        PATH: process.env.PATH,
        HOME: folder,
        NODE_ENV: process.env.NODE_ENV,
      },
    };
    const child = spawn('/bin/sh', ['-c', SCRIPT], {
      ...options,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    const exited = new Promise(resolve => child.once('close', resolve));
    const stop = async () => {
      child.stdin.destroy();
      await exited;
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    };
    try {
      await until(async () => {
        if (child.exitCode !== null) {
          const log = await readFile(join(folder, 'gitea.log'), 'utf8');
          throw new Error(`Gitea exited: ${log.slice(-1_000)}`);
        }
        return fetch(`${url}/api/healthz`).then(
          ({ ok }) => ok,
          () => false,
        );
      }, 100_000);
      const { stdout } = await run(
        'gitea',
        [
          '--config',
          'app.ini',
          'admin',
          'user',
          'create',
          '--admin',
          '--username',
          'admin',
          '--email',
          'admin@example.com',
          '--random-password',
          '--must-change-password=false',
          '--access-token',
        ],
        options,
      );
      const [token] = /\b[0-9a-f]{40}\b/.exec(stdout) ?? [''];
      const gitea = new TestGitea(url, folder, token, stop);
      await gitea.api('POST /orgs', {
        username: 'acme',
        visibility: 'private',
      });
      return gitea;
    } catch (error) {
      await stop();
      throw error;
    }
  }

  /**
   * Calls the REST API as `admin`, or as another user.
   *
   * @param request - such as `GET /repos/acme/shop`
   */
  async api<T = unknown>(
    request: string,
    body?: object,
    user?: string,
  ): Promise<T> {
    const [method, path] = request.split(' ');
    const login = user ? `${user}:${PASSWORD}` : `admin:${this.token}`;
    const response = await fetch(`${this.url}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Basic ${btoa(login)}`,
        'content-type': 'application/json',
      },
      body: body && JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) {
      throw new Error(`${request} returned ${response.status}: ${text}`);
    }
    return text && JSON.parse(text);
  }

  /** Adds a team with write access to all repositories, and its new users. */
  async addTeam(name: string, users: string[]): Promise<void> {
    const { id } = await this.api<{ id: number }>('POST /orgs/acme/teams', {
      name,
      permission: 'write',
      includes_all_repositories: true,
      units: ['repo.code', 'repo.pulls', 'repo.issues', 'repo.packages'],
    });
    for (const username of users) {
      await this.api('POST /admin/users', {
        username,
        email: `${username}@example.com`,
        password: PASSWORD,
        must_change_password: false,
      });
      await this.api(`PUT /teams/${id}/members/${username}`);
    }
  }

  /** Returns a token with the scopes that the documentation lists. */
  async tokenOf(user: string): Promise<string> {
    const scopes = ['write:repository', 'write:issue', 'read:package'];
    const { sha1 } = await this.api<{ sha1: string }>(
      `POST /users/${user}/tokens`,
      { name: 'promotions', scopes },
      user,
    );
    return sha1;
  }
}

/**
 * Each hook starts the large Gitea binary, which dominates the tests' duration.
 * These skip the runs that have no effect: all hooks of an internal push, and
 * `update`, which only protects `refs/pull`.
 */
async function hookSettings(folder: string): Promise<Settings> {
  const hooks = join(folder, 'hooks');
  await mkdir(hooks);
  for (const name of ['pre-receive', 'post-receive']) {
    const script = `#!/bin/sh
[ "$GITEA_INTERNAL_PUSH" = true ] || exec gitea hook --config "${folder}/app.ini" ${name}
`;
    await writeFile(join(hooks, name), script, { mode: 0o755 });
  }
  return { 'git.config': { 'core.hooksPath': hooks } };
}

async function signingSettings(folder: string): Promise<Settings> {
  const key = join(folder, 'signing-key');
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  return {
    'repository.signing': {
      SIGNING_FORMAT: 'ssh',
      SIGNING_KEY: `${key}.pub`,
      SIGNING_NAME: 'Gitea',
      SIGNING_EMAIL: 'gitea@example.com',
      MERGES: 'commitssigned',
    },
  };
}

function configuration(folder: string, port: number, overrides: Settings) {
  const defaults: Settings = {
    server: {
      HTTP_ADDR: '127.0.0.1',
      HTTP_PORT: port,
      ROOT_URL: `http://127.0.0.1:${port}/`,
      LOCAL_ROOT_URL: `http://127.0.0.1:${port}/`,
      DISABLE_SSH: true,
      OFFLINE_MODE: true,
    },
    database: {
      DB_TYPE: 'sqlite3',
      SQLITE_JOURNAL_MODE: 'WAL',
      SQLITE_TIMEOUT: 20_000,
    },
    security: {
      INSTALL_LOCK: true,
      IMPORT_LOCAL_PATHS: true,
      PASSWORD_HASH_ALGO: 'pbkdf2_v1',
    },
    oauth2: { ENABLED: false },
    cron: { ENABLED: false },
    'cron.update_checker': { ENABLED: false },
    picture: { DISABLE_GRAVATAR: true, ENABLE_FEDERATED_AVATAR: false },
    actions: { ENABLED: false },
    indexer: { ISSUE_INDEXER_TYPE: 'db' },
    queue: { TYPE: 'channel' },
    i18n: { LANGS: 'en-US', NAMES: 'English' },
    'repository.signing': { SIGNING_KEY: 'none' },
    webhook: { ALLOWED_HOST_LIST: 'loopback' },
  };
  return [
    `RUN_USER = ${userInfo().username}`,
    'I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true',
    `WORK_PATH = ${folder}`,
    ...Object.keys({ ...defaults, ...overrides }).flatMap(section => [
      `[${section}]`,
      ...Object.entries({ ...defaults[section], ...overrides[section] }).map(
        ([key, value]) => `${key} = ${value}`,
      ),
    ]),
  ].join('\n');
}

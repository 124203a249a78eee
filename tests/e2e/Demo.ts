import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs/promises';
import { createWriteStream, WriteStream } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';

const root = path.resolve(__dirname, '../..');

/** One of the processes of scripts/lib/processes.mjs. */
interface ProcessSpec {
  name: string;
  args: string[];
  cwd?: string;
  env?: Record<string, string>;
  ready?: () => Promise<boolean>;
}

/**
 * The demo as `npm start` runs it, with its own ports and data directory. Each
 * process can be killed and restarted.
 */
export class Demo {
  readonly #children = new Map<string, ChildProcess>();
  readonly #tokens = new Map<string, string>();

  private constructor(
    private readonly specs: ProcessSpec[],
    private readonly environment: Record<string, string>,
    private readonly log: WriteStream,
    readonly logFile: string,
    readonly dataDir: string,
    readonly url: string,
    readonly gitUrl: string,
    readonly clusterUrl: string,
  ) {}

  /** @param options.history - whether to simulate history. By default, the demo starts empty. */
  static async start(options: {
    logFile: string;
    history?: boolean;
  }): Promise<Demo> {
    const dataDir = await fs.mkdtemp(path.join(os.tmpdir(), 'promotions-e2e-'));
    await fs.mkdir(path.dirname(options.logFile), { recursive: true });
    const [port, gitPort, clusterPort] = await freePorts(3);
    const variables = {
      ...process.env,
      PROMOTIONS_PORT: String(port),
      PROMOTIONS_DEMO_GIT_PORT: String(gitPort),
      PROMOTIONS_DEMO_CLUSTER_PORT: String(clusterPort),
      PROMOTIONS_DEMO_RELEASES: 'off',
      PROMOTIONS_DEMO_HISTORY: options.history ? 'on' : 'off',
      PROMOTIONS_DATA: dataDir,
    };
    const { describeDemo } = await importScript('scripts/lib/processes.mjs');
    const { prepareDemo } = await importScript('scripts/lib/prepareDemo.mjs');
    const { processes, environment, history, url } = describeDemo(variables);
    await prepareDemo(history, { ...variables, ...environment });
    const { hasHistory } = await importScript('scripts/lib/history.mjs');
    if (options.history && !hasHistory(dataDir)) {
      throw new Error('The simulation of the history failed.');
    }
    const demo = new Demo(
      processes,
      { ...variables, ...environment },
      createWriteStream(options.logFile),
      options.logFile,
      dataDir,
      url,
      `http://localhost:${gitPort}`,
      `http://localhost:${clusterPort}`,
    );
    for (const { name } of demo.specs) {
      demo.spawn(name);
    }
    await demo.ready().catch(async error => {
      await demo.stop();
      throw error;
    });
    return demo;
  }

  spawn(name: string): void {
    const { args, cwd = root, env } = this.#spec(name);
    const child = spawn(process.execPath, args, {
      cwd,
      env: { ...process.env, ...this.environment, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    child.stdout.pipe(this.log, { end: false });
    child.stderr.pipe(this.log, { end: false });
    this.#children.set(name, child);
  }

  /** Kills the process. The default signal simulates a crash. */
  async kill(name: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#children.get(name);
    if (child && child.exitCode === null && child.signalCode === null) {
      const exited = once(child, 'exit');
      child.kill(signal);
      await exited;
    }
  }

  async ready(): Promise<void> {
    for (const { name, ready } of this.specs) {
      await until(
        `the ${name} to be ready`,
        async () => {
          const child = this.#children.get(name);
          if (child?.exitCode !== null) {
            throw new Error(`The ${name} exited with code ${child?.exitCode}.`);
          }
          return !ready || (await ready());
        },
        120_000,
      );
    }
  }

  async restart(name: string, signal?: NodeJS.Signals): Promise<void> {
    await this.kill(name, signal);
    this.spawn(name);
    await this.ready();
  }

  /** Restarts the backend to serve the frontend of another package. */
  async serveApp(packageName: string): Promise<void> {
    this.environment.APP_CONFIG_app_packageName = packageName;
    await this.restart('backend', 'SIGTERM');
  }

  async stop(): Promise<void> {
    await Promise.all(
      [...this.#children.keys()].map(name => this.kill(name, 'SIGTERM')),
    );
    this.log.end();
    await fs.rm(this.dataDir, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Calls the API as a demo user. Does not throw on error statuses. */
  async api(
    user: string,
    route: string,
    init: {
      method?: string;
      body?: unknown;
      headers?: object;
      plugin?: string;
    } = {},
  ): Promise<{ status: number; body: any }> {
    const { plugin = 'promotions' } = init;
    const response = await fetch(`${this.url}/api/${plugin}${route}`, {
      method: init.method ?? (init.body === undefined ? 'GET' : 'POST'),
      headers: {
        'Content-Type': 'application/json',
        Authorization: `Bearer ${await this.token(user)}`,
        ...init.headers,
      },
      body: init.body === undefined ? undefined : JSON.stringify(init.body),
    });
    const text = await response.text();
    return {
      status: response.status,
      body: text === '' ? undefined : JSON.parse(text),
    };
  }

  /** Waits for the pipeline of a component. */
  async pipeline(
    component: string,
  ): Promise<{ id: string; [key: string]: any }> {
    return until(`the pipeline of ${component}`, async () => {
      const { body } = await this.api(
        'rita',
        `/pipelines?entityRef=component:default/${component}`,
      );
      return body.items?.[0];
    });
  }

  async board(component: string): Promise<any> {
    const { id } = await this.pipeline(component);
    return (await this.api('rita', `/pipelines/${id}/board`)).body;
  }

  async stage(component: string, name: string): Promise<any> {
    const board = await this.board(component);
    return board.stages.find((stage: any) => stage.name === name);
  }

  /** The timeline of a stage, newest first. */
  async timeline(
    component: string,
    query: { stage: string; freight?: string },
  ): Promise<any[]> {
    const { id } = await this.pipeline(component);
    const search = new URLSearchParams({ ...query, limit: '100' });
    const { body } = await this.api(
      'rita',
      `/pipelines/${id}/timeline?${search}`,
    );
    return body.items;
  }

  /** Commits and pushes a new version of a component, as its authors would. */
  async release(component: string): Promise<void> {
    await post(`${this.gitUrl}/admin/release`, { component });
  }

  /** Deploys the next version to an Application of the hosted Argo CD. */
  async deployHosted(application: string) {
    await post(`${this.clusterUrl}/argocd/admin/release`, { application });
  }

  async setHealth(component: string, target: string, healthy: boolean) {
    await post(`${this.clusterUrl}/admin/health`, {
      component,
      target,
      healthy,
    });
  }

  /** Sets whether deployments to a target succeed. */
  async setDeployments(component: string, target: string, succeed: boolean) {
    await post(`${this.clusterUrl}/admin/deployments`, {
      component,
      target,
      succeed,
    });
  }

  /** Sets whether the change calendar allows changes. */
  async setChanges(component: string, allowed: boolean) {
    await post(`${this.clusterUrl}/admin/changes`, { component, allowed });
  }

  /** Sets whether the smoke tests of a target pass. */
  async setSmokeTests(component: string, target: string, passes: boolean) {
    await post(`${this.clusterUrl}/admin/smoke`, { component, target, passes });
  }

  /** Signs in as a demo user. */
  async token(user: string): Promise<string> {
    const cached = this.#tokens.get(user);
    if (cached) {
      return cached;
    }
    const response = await fetch(`${this.url}/api/auth/demo/refresh`, {
      headers: { 'X-Demo-User': `user:default/${user}` },
    });
    const { backstageIdentity } = (await response.json()) as any;
    this.#tokens.set(user, backstageIdentity.token);
    return backstageIdentity.token;
  }

  #spec(name: string): ProcessSpec {
    const spec = this.specs.find(candidate => candidate.name === name);
    if (!spec) {
      throw new Error(`The demo has no process ${name}.`);
    }
    return spec;
  }
}

/** Polls until the result is truthy, and returns it. */
export async function until<T>(
  description: string,
  poll: () => Promise<T | undefined | null | false>,
  timeoutMs = 60_000,
): Promise<T> {
  const end = Date.now() + timeoutMs;
  let lastError: unknown;
  for (;;) {
    try {
      const result = await poll();
      if (result) {
        return result;
      }
      lastError = undefined;
    } catch (error) {
      lastError = error;
    }
    if (Date.now() > end) {
      throw new Error(
        `Timed out after ${timeoutMs / 1000} s waiting for: ${description}`,
        lastError ? { cause: lastError } : undefined,
      );
    }
    await new Promise(resolve => setTimeout(resolve, 150));
  }
}

async function post(url: string, body: unknown): Promise<void> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!response.ok) {
    throw new Error(`${url} responded with HTTP ${response.status}`);
  }
}

/** Imports an untyped module from scripts/. */
export async function importScript(file: string): Promise<any> {
  return import(path.join(root, file));
}

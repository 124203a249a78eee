import { CatalogClient } from '@backstage/catalog-client';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { listen } from '@promotions/testkit/http';
import { freePorts } from '@promotions/testkit/net';
import fs from 'node:fs';
import { RequestListener } from 'node:http';
import os from 'node:os';
import path from 'node:path';
import type { commands } from '../company/backendProcess';
import { Child } from '../company/Child';
import { describeUser, issueTokens } from '../company/identity';
import { catalogConfig, OWNER, PERMISSION_CONFIG } from '../company/recipe';
import { fetchWithRetry } from '../company/wait';
import { createPostgresServer } from '../engine/databases';
import { Applications } from './Applications';

/** A backend and its PostgreSQL, with a catalog of annotated components. */
export class Portal {
  readonly #directory = fs.mkdtempSync(
    path.join(os.tmpdir(), 'promotions-annotations-'),
  );
  readonly #tokens = issueTokens();
  readonly #apis = {
    discoveryApi: {
      getBaseUrl: async (plugin: string) =>
        `http://127.0.0.1:${this.#port}/api/${plugin}`,
    },
    fetchApi: { fetch: fetchWithRetry },
  };
  readonly client = new PromotionsClient({
    ...this.#apis,
    token: this.#tokens.developer,
  });
  backend!: Child<typeof commands>;
  postgres!: Awaited<ReturnType<typeof createPostgresServer>>;
  /** Serves Argo CD, the catalog file and the keys of the user's token. */
  #host!: string;
  #port!: number;

  private constructor(private readonly applications: Applications) {
    process.on('exit', code => {
      const log = path.join(this.#directory, 'backendProcess.log');
      const end =
        fs.existsSync(log) && fs.readFileSync(log, 'utf8').slice(-2_000);
      if (code !== 0 && end) {
        console.error(`\nEnd of the backend's log:\n${end}`);
      }
      fs.rmSync(this.#directory, { recursive: true, force: true });
    });
  }

  /** Starts everything but the backend. */
  static async start(applications: Applications): Promise<Portal> {
    const portal = new Portal(applications);
    const { port } = await listen(portal.#serve, {
      host: '127.0.0.1',
      port: 0,
    });
    portal.#host = `127.0.0.1:${port}`;
    portal.postgres = await createPostgresServer();
    await portal.postgres.start();
    [portal.#port] = await freePorts(1);
    return portal;
  }

  async startBackend(options: { promotions: boolean; nodeFlags?: string[] }) {
    const { promotions, nodeFlags } = options;
    const file = path.join(this.#directory, 'config.json');
    fs.writeFileSync(file, JSON.stringify(this.#buildConfig()));
    this.backend = new Child('backendProcess', this.#directory, {
      args: ['--config', file],
      nodeFlags,
      env: { NODE_ENV: 'production', LOG_LEVEL: 'warn' },
    });
    await this.backend.call('start', { promotions, kubernetes: false });
  }

  async stopBackend(): Promise<void> {
    await this.backend.call('stop');
    await this.backend.stop();
  }

  async isCatalogComplete(): Promise<boolean> {
    const { totalItems } = await new CatalogClient(this.#apis).queryEntities(
      { filter: { kind: 'component' }, limit: 1 },
      { token: this.#tokens.developer },
    );
    return totalItems === this.applications.components.length;
  }

  #buildConfig() {
    const host = this.#host;
    const baseUrl = `http://127.0.0.1:${this.#port}`;
    const { token } = this.applications.api;
    const instances = [{ name: 'main', url: `http://${host}`, token }];
    return {
      app: { title: 'Bench', baseUrl },
      backend: {
        baseUrl,
        listen: { host: '127.0.0.1', port: this.#port },
        database: { client: 'pg', connection: this.postgres.address },
        reading: { allow: [{ host }] },
      },
      discovery: {
        endpoints: [{ target: `http://${host}/auth`, plugins: ['auth'] }],
      },
      catalog: catalogConfig(host),
      permission: PERMISSION_CONFIG,
      argocd: { appLocatorMethods: [{ type: 'config', instances }] },
      promotions: {
        workingDirectory: path.join(this.#directory, 'work'),
        argocd: {
          instances: [{ name: 'main' }],
          annotations: { instances: ['main'], projects: ['*'] },
        },
      },
    };
  }

  readonly #serve: RequestListener = (req, res) => {
    const { api, components } = this.applications;
    switch (req.url) {
      case '/auth/.well-known/jwks.json':
        return res.end(JSON.stringify(this.#tokens.keySet));
      case '/auth/v1/userinfo':
        return res.end(describeUser(req, this.#tokens.users));
      case '/acme/all.yaml':
        return res.end(components.map(describeComponent).join('\n---\n'));
      default:
        return api.serve(req, res);
    }
  };
}

function describeComponent(name: string): string {
  return JSON.stringify({
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { name, annotations: { 'argocd/app-selector': `app=${name}` } },
    spec: { type: 'service', owner: OWNER, lifecycle: 'production' },
  });
}

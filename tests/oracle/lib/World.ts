import { until } from '@promotions/testkit/engine';
import { startRegistry } from '@promotions/testkit/registry';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ArgoCd } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { bindGitopsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindGitopsRole';
import { DEFINITIONS, readInstallation } from '../../canaries/lib/installation';
import { Portal } from './Portal';
import { Service } from './Service';
import { Setup } from './setup';
import { ROLLOUTS } from './Stage';

/** The real Argo CD, control plane, registry, git servers and backend. Only the pods' statuses are simulated. */
export class World {
  /** In the order of the setups. */
  services: Service[] = [];
  portal!: Portal;
  readonly #started: Array<{ stop(): Promise<void> }> = [];

  async start(setups: Setup[]): Promise<void> {
    const rollouts = setups.some(it => it.hasRollout)
      ? readInstallation(process.env.PROMOTIONS_ROLLOUTS_DIR)
      : undefined;
    const folder = await mkdtemp(join(tmpdir(), 'oracle-'));
    this.#own({ stop: () => rm(folder, { recursive: true, force: true }) });
    const registry = this.#own(await startRegistry(join(folder, 'registry')));
    const argoCd = this.#own(await ArgoCd.start());
    const { plane } = argoCd;
    if (rollouts) {
      const admin = plane.admin();
      for (const definition of rollouts.definitions) {
        await admin.create(DEFINITIONS, definition);
      }
      await until(() => admin.list(ROLLOUTS).catch(() => false));
      await argoCd.startRollouts(rollouts.controller);
    }
    await bindGitopsRole(plane);
    const api = await argoCd.startSecureApi();
    const adminToken = (await api.logIn('admin'))!;
    const post = async (path: string, body: object) => {
      const response = await api.request(adminToken, path, body);
      if (response.status !== 200) {
        throw new Error(`POST ${path} failed: ${JSON.stringify(response)}`);
      }
    };

    this.services = setups.map(it => this.#own(new Service(it, registry.url)));
    await Promise.all(this.services.map(it => it.start({ argoCd, post })));
    this.portal = this.#own(
      new Portal({
        services: this.services,
        plane,
        argoCd: { url: api.url, token: api.tokens.promotions },
        databaseFolder: join(folder, 'database'),
      }),
    );
    await this.portal.start();
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    for (const system of this.#started.splice(0).reverse()) {
      await system.stop();
    }
  }

  #own<S extends { stop(): Promise<void> }>(system: S): S {
    this.#started.push(system);
    return system;
  }
}

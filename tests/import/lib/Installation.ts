import { coreServices } from '@backstage/backend-plugin-api';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import helmModule from '@promotions/backstage-plugin-promotions-backend-module-helm';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import { ArgoCd } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { RunningRegistry, startRegistry } from '@promotions/testkit/registry';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ImportedProject } from './ImportedProject';
import { KargoProject } from './KargoProject';

/**
 * One backend, registry and Argo CD for several imported projects. The backend
 * has only the configuration that the import wrote, plus credentials.
 */
export class Installation {
  readonly #projects: ImportedProject[] = [];
  #folder?: string;
  #registry?: RunningRegistry;
  #argoCd?: ArgoCd;
  #backend?: RunningBackend;

  async start(sources: KargoProject[]): Promise<void> {
    const folder = (this.#folder = await mkdtemp(join(tmpdir(), 'import-')));
    const registry = (this.#registry = await startRegistry(
      join(folder, 'registry'),
    ));
    this.#projects.push(
      ...sources.map(
        source => new ImportedProject(source, join(folder, source.name)),
      ),
    );
    const projects = this.#projects;
    // Argo CD starts while the projects are imported.
    const starting = ArgoCd.start().then(started => (this.#argoCd = started));
    const imports = projects.map(project => project.start(registry));
    await Promise.allSettled([starting, ...imports]);
    const [argoCd] = await Promise.all([starting, ...imports]);
    await Promise.all(
      projects.map(project => project.createApplications(argoCd)),
    );
    const merged = (key: 'grants' | 'policies' | 'environments') =>
      projects.flatMap(({ configuration }) => configuration[key] ?? []);
    this.#backend = await startBackend({
      features: [
        gitModule,
        githubModule,
        helmModule,
        kubernetesModule,
        ociModule,
        provideService(coreServices.discovery, argoCd.plane.discovery),
      ],
      documents: Object.fromEntries(
        projects.map(({ source, document }) => [source.name, document]),
      ),
      config: {
        integrations: {
          github: projects.map(({ github }) => github.integration),
        },
        promotions: {
          limits: { drain: '1s' },
          discovery: { interval: '5s' },
          git: { pullRequests: { interval: '1s' } },
          grants: merged('grants'),
          policies: merged('policies'),
          environments: mergeByName(merged('environments')),
        },
      },
    });
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    await this.#backend?.stop();
    await this.#argoCd?.stop();
    await this.#registry?.stop();
    await Promise.all(this.#projects.map(project => project.stop()));
    if (this.#folder) {
      await rm(this.#folder, { recursive: true, force: true });
    }
  }

  /** Publishes a version of a project, and promotes it through all stages. */
  async release(name: string, version: string): Promise<ImportedProject> {
    const project = this.#projects.find(({ source }) => source.name === name)!;
    await project.release(this.#backend!.as('ada'), version);
    return project;
  }
}

/** Combines the environments that several projects declare. */
function mergeByName(environments: Array<{ name: string; owns?: object }>) {
  const merged = new Map<string, Record<string, unknown[]>>();
  for (const { name, owns = {} } of environments) {
    const places = merged.get(name) ?? {};
    for (const [kind, items] of Object.entries(owns)) {
      places[kind] = [...(places[kind] ?? []), ...items];
    }
    merged.set(name, places);
  }
  return [...merged].map(([name, owns]) => ({ name, owns }));
}

import { ArgoCd } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { TestServer } from '@promotions/testkit/net';
import { ImageRepository, RunningRegistry } from '@promotions/testkit/registry';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { KargoProject } from './KargoProject';

const TIMEOUT_MS = 150_000;
const POLL_INTERVAL_MS = 1000;

/** The part of the administrators' file that the tests use. */
interface Configuration {
  grants?: Array<{ name: string; repositories?: Array<{ url: string }> }>;
  policies?: Array<{ name: string }>;
  environments?: Array<{ name: string; owns?: object }>;
}

/** A Kargo project on local servers, imported with the command line. GitHub's API is simulated. */
export class ImportedProject {
  github!: TestGithub;
  document!: string;
  configuration!: Configuration;
  /** The local address of the image. */
  image!: string;
  service?: TestServer;
  #images!: ImageRepository;
  #argoCd!: ArgoCd;

  constructor(
    readonly source: KargoProject,
    private readonly folder: string,
  ) {}

  async start(registry: RunningRegistry): Promise<void> {
    const { name, service } = this.source;
    this.#images = new ImageRepository(`${registry.url}/v2/${name}`);
    this.image = `${new URL(registry.url).host}/${name}`;
    this.github = await TestGithub.start({ name });
    this.service =
      service &&
      (await TestServer.start(() => ({
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(service.body),
      })));
    const files = this.#withLocalAddresses();
    await this.github.repo.commit(files);
    await this.#import(files);
  }

  async stop(): Promise<void> {
    await this.github?.stop();
    await this.service?.stop();
  }

  /** The images that Argo CD runs for a stage. */
  async runningImages(stage: string): Promise<string[] | undefined> {
    const { name } = this.source.application!(stage);
    return (await this.#argoCd.application(name)).status?.summary?.images;
  }

  async release(client: PromotionsClient, version: string): Promise<void> {
    const entityRef = `component:default/${this.source.name}`;
    const [{ id, document }] = (await client.listPipelines({ entityRef }))
      .items;
    if (document.errors.length > 0) {
      throw new Error(JSON.stringify(document.errors));
    }
    await this.#images.image(version);
    const { origins, stages } = parse(this.document).spec;
    const freight = await until(async () => {
      await sleep(POLL_INTERVAL_MS);
      const { items } = await client.listFreight(id, {});
      return items.length === origins.length && items;
    }, TIMEOUT_MS);
    // Freight with the image first: the chart has no tag before that.
    freight.sort((a, b) =>
      b.artifacts[0].kind.localeCompare(a.artifacts[0].kind),
    );
    await Promise.all(
      // Freight passes through a stage without steps by itself.
      stages
        .filter((stage: object) => 'promotion' in stage)
        .map(async (stage: { name: string }) => {
          for (const item of freight) {
            await this.#promote(client, id, stage.name, item.id);
          }
        }),
    );
  }

  /** Promotes as soon as the stage accepts the freight, and waits for its verification. */
  async #promote(
    client: PromotionsClient,
    id: string,
    stage: string,
    freight: string,
  ) {
    let last: unknown;
    for (const end = Date.now() + TIMEOUT_MS; Date.now() < end;) {
      await sleep(POLL_INTERVAL_MS);
      const { items } = await client.listPromotions(id, { stage });
      const found = items.find(item => item.freight.includes(freight));
      if (!found) {
        last = await client
          .createPromotion(id, { stage, freight })
          .catch(String);
        continue;
      }
      const promotion = (last = await client.getPromotion(found.id));
      const state = promotion.outcome?.state;
      if (state === 'Succeeded') {
        return;
      }
      if (state === 'Failed') {
        break;
      }
      await this.#mergePullRequests();
    }
    throw new Error(`${stage} was not verified: ${JSON.stringify(last)}`);
  }

  async #mergePullRequests() {
    const { repo } = this.github;
    for (const pull of repo.pulls.filter(({ state }) => state === 'open')) {
      await repo.merge(pull.number);
    }
  }

  #withLocalAddresses(): Record<string, string> {
    const { files, repository, image, service } = this.source;
    const local = (text: string) =>
      text
        .replaceAll(repository, this.github.cloneUrl)
        .replaceAll(image, this.image)
        .replaceAll(service?.origin ?? '\0', this.service?.url ?? '');
    return Object.fromEntries(
      Object.entries(files).map(([path, text]) => [path, local(text)]),
    );
  }

  async #import(files: Record<string, string>) {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(this.folder, path)), { recursive: true });
      await writeFile(join(this.folder, path), text);
    }
    const { code, stdout, stderr } = await runCli(['import', 'kargo'], {
      cwd: this.folder,
    });
    if (code !== 0) {
      throw new Error(stdout + stderr);
    }
    // The test's cluster has another name, and its registry has no TLS.
    const read = async (file: string) =>
      (await readFile(join(this.folder, file), 'utf8'))
        .replaceAll('cluster: main', 'cluster: test')
        .replaceAll(`https://${this.image}`, `http://${this.image}`)
        .replaceAll(
          `repository: ${this.image}`,
          `repository: http://${this.image}`,
        );
    this.document = await read('promotions.yaml');
    this.configuration = parse(
      await read('app-config.promotions.yaml'),
    ).promotions;
    for (const repository of this.configuration.grants?.[0].repositories ??
      []) {
      if (repository.url === this.github.cloneUrl) {
        Object.assign(repository, {
          credentials: this.github.grant.credentials,
        });
      }
    }
  }

  /** Creates the Applications, with the annotations that the import asks for. */
  async createApplications(argoCd: ArgoCd): Promise<void> {
    this.#argoCd = argoCd;
    const { name, application } = this.source;
    if (!application) {
      return;
    }
    const repoURL = this.github.cloneUrl;
    await this.#argoCd.createProject(name, {
      clusterResourceWhitelist: [{ group: '*', kind: '*' }],
    });
    await this.#argoCd.plane.admin('argocd').create(
      { apiVersion: 'v1', plural: 'secrets' },
      {
        metadata: {
          name,
          labels: { 'argocd.argoproj.io/secret-type': 'repository' },
        },
        stringData: { url: repoURL, ...this.github.grant.credentials },
      },
    );
    for (const stage of parse(this.document).spec.stages) {
      if (stage.promotion?.steps) {
        const app = application(stage.name);
        const annotations = {
          'promotions.entityRef': `component:default/${name}`,
          'promotions.stage': stage.name,
        };
        await this.#argoCd.plane.namespace(app.name);
        await this.#argoCd.createApplication(
          { name: app.name, annotations },
          { project: name, source: { repoURL, ...app.source } },
        );
      }
    }
  }
}

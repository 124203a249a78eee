import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { ImageRepository, startRegistry } from '@promotions/testkit/registry';
import { startCli } from '../../packages/cli/src/__testUtils__/runCli';

export interface Addresses {
  git: string;
  /** With its scheme. */
  registry: string;
}

export interface ShopOptions {
  /** The `spec` of each pipeline, by name. */
  pipelines(addresses: Addresses): Record<string, object>;
  config?(addresses: Addresses): object;
}

export type Shop = Awaited<ReturnType<typeof startShop>>;

/** The steps that write a value to `<pipeline>/<stage>.yaml`, and push it. */
export function writeToGit(url: string, content: string) {
  const path = '${{ pipeline.name }}/${{ stage.name }}.yaml';
  return [
    { uses: 'git-clone', with: { url } },
    { uses: 'file-write', with: { path, content: `version: ${content}` } },
    { uses: 'git-commit', with: { message: 'Release' } },
    { uses: 'git-push' },
  ];
}

/** Starts the backend with a real git server and a real registry. A policy promotes to every `dev`. */
export async function startShop({ pipelines, config }: ShopOptions) {
  const remote = await BareRemote.start();
  const registry = await startRegistry(remote.workDir('registry'));
  const addresses = { git: remote.url, registry: registry.url };
  const toDocument = (name: string, spec: object) =>
    JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec,
    });
  const documents = Object.fromEntries(
    Object.entries(pipelines(addresses)).map(([name, spec]) => [
      name,
      toDocument(name, spec),
    ]),
  );
  const repositories = [remote.url, `${registry.url}/acme/*`].map(url => ({
    url,
    paths: ['**'],
    allowLoopback: true,
  }));
  const backend = await startBackend({
    features: [gitModule, ociModule],
    documents,
    config: {
      promotions: {
        discovery: { interval: '1s' },
        grants: [{ name: 'all', repositories, topics: ['build'] }],
        policies: [{ name: 'auto', stages: ['dev'], autoPromotion: true }],
        ...config?.(addresses),
      },
    },
  });
  const { client } = backend;
  const env = {
    PROMOTIONS_TOKEN: mockCredentials.service.token(),
  };
  const stage = async (pipeline: string, name: string) =>
    (await client.getBoard(pipeline)).stages.find(it => it.name === name)!;
  return {
    remote,
    backend,
    client,
    stage,
    imageOf: (name: string) => `${new URL(registry.url).host}/acme/${name}`,
    push: async (name: string, tag: string) => {
      const repository = new ImageRepository(`${registry.url}/v2/acme/${name}`);
      return (await repository.image(tag)).digest;
    },
    deleteImage: (name: string, digest: string) =>
      fetch(`${registry.url}/v2/acme/${name}/manifests/${digest}`, {
        method: 'DELETE',
      }),
    /** Starts the command line as a CI job. */
    cli: (line: string, url = backend.baseUrl) =>
      startCli(line.split(' '), { env: { ...env, PROMOTIONS_URL: url } }),
    inGit: (pipeline: string, name: string) =>
      remote.file(`${pipeline}/${name}.yaml`).catch(() => undefined),
    stageWhen: (
      pipeline: string,
      name: string,
      isMet: (it: BoardStage) => unknown,
    ) =>
      until(async () => {
        const found = await stage(pipeline, name);
        return Boolean(isMet(found)) && found;
      }),
    async declare(name: string, spec: object) {
      documents[name] = toDocument(name, spec);
      await client.refreshPipeline(name);
    },
    async stop() {
      await backend.stop();
      await registry.stop();
      await remote.stop();
    },
  };
}

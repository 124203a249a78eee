import fs from 'node:fs';
import path from 'node:path';
import { freePorts } from '@promotions/testkit/net';
import { until } from '../../e2e/Demo';
import { App, SignIn, TOKEN } from '../App';
import { blocksOf } from '../manual';

export const PAGE = 'docs/operations/prebuilt-images.md';
export const TITLE = 'Add Promotions to a prebuilt image';

const root = path.resolve(__dirname, '../../..');

/** The files of a built Backstage that loads dynamic plugins, without a container. */
export class PrebuiltImage extends App {
  #configArguments: string[] = [];

  /** @param folder - the result of `buildImage` */
  static async open(folder: string): Promise<PrebuiltImage> {
    const [port] = await freePorts(1);
    const image = new PrebuiltImage(folder, port);
    image.writeLocalConfig();
    return image;
  }

  /** Does what the `ADD` lines of the page's Dockerfile do. */
  async addBundles(): Promise<void> {
    const [dockerfile] = blocksOf(PAGE, TITLE, 'dockerfile');
    for (const [, file, folder] of dockerfile.matchAll(/^ADD (\S+) (\S+)$/gm)) {
      const archive = path.join(root, file);
      await this.shell(`mkdir -p ${folder}; tar xzf "${archive}" -C ${folder}`);
    }
  }

  /**
   * Restarts the backend with an empty log and database, and waits until it is ready.
   *
   * @param options.plugins - packages that the image has besides the basic ones
   * @param options.configs - YAML documents, in ascending priority
   */
  async restart(options: { plugins: string[]; configs: string[] }) {
    await this.stop();
    fs.rmSync(this.logFile, { force: true });
    this.environment.IMAGE_PLUGINS = options.plugins.join(' ') || undefined;
    this.#configArguments = this.writeConfigs(options.configs);
    this.start();
    await until(
      'the backend to be ready',
      async () => (await this.get('/.backstage/health/v1/readiness')).ok,
      180_000,
    );
  }

  /** Writes YAML documents to files, and returns the backend's arguments that load them. */
  writeConfigs(configs: string[]): string[] {
    const written = configs.map((text, index) => {
      this.write(`app-config.${index}.yaml`, text);
      return `app-config.${index}.yaml`;
    });
    return ['app-config.yaml', 'app-config.local.yaml', ...written].flatMap(
      file => ['--config', path.join(this.folder, file)],
    );
  }

  start(): void {
    this.spawnBackend(
      process.execPath,
      ['packages/backend', ...this.#configArguments],
      this.folder,
    );
  }

  signIn(): SignIn {
    return { provider: 'guest', headers: {}, localStorage: [] };
  }

  /** Sends a request with the test's service token. */
  get(address: string): Promise<Response> {
    return fetch(`${this.url}${address}`, {
      headers: { authorization: `Bearer ${TOKEN}` },
    });
  }
}

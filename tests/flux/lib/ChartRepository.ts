import { TestServer } from '@promotions/testkit/net';
import { execFile } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { stringify } from 'yaml';
import { createDeployment } from './Manifest';
import { Recipe } from './Recipe';

/** A Helm repository on loopback. */
export class ChartRepository {
  readonly #entries: Record<string, object[]> = {};
  readonly #archives = new Map<string, Buffer>();
  #server?: TestServer;

  get url(): string {
    return `${this.#server!.url}/charts`;
  }

  async start(): Promise<void> {
    this.#server = await TestServer.start(({ path }) => {
      const body =
        path === '/charts/index.yaml'
          ? stringify({ apiVersion: 'v1', entries: this.#entries })
          : this.#archives.get(basename(path));
      return { status: body ? 200 : 404, body };
    });
  }

  async stop(): Promise<void> {
    await this.#server?.stop();
  }

  /** Publishes a chart with one Deployment, whose tag defaults to the chart's version. */
  async publish({ component: name, image }: Recipe, version: string) {
    const chart = { apiVersion: 'v2', name, version, appVersion: version };
    const file = `${name}-${version}.tgz`;
    const archive = await packageChart(file, {
      'Chart.yaml': chart,
      'values.yaml': { image: { tag: version } },
      'templates/web.yaml': createDeployment(
        'web',
        `${image}:{{.Values.flavor}}{{.Values.image.tag}}`,
      ),
    });
    this.#archives.set(file, archive);
    (this.#entries[name] ??= []).unshift({
      ...chart,
      urls: [file],
      digest: hash('sha256', archive),
    });
  }
}

async function packageChart(archive: string, files: Record<string, object>) {
  const cwd = await mkdtemp(join(tmpdir(), 'chart-'));
  try {
    await mkdir(join(cwd, 'templates'));
    for (const [path, content] of Object.entries(files)) {
      await writeFile(join(cwd, path), stringify(content));
    }
    await promisify(execFile)('helm', ['package', '.'], { cwd });
    return await readFile(join(cwd, archive));
  } finally {
    await rm(cwd, { recursive: true });
  }
}

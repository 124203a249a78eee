import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { Remote } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import { documentFor } from './Promoter';

/** An in-process backend with one pipeline per file of the repository. */
export class Fleet {
  private versions = 0;

  private constructor(
    private readonly backend: RunningBackend,
    private readonly pipelines: string[],
  ) {}

  static async start(remote: Remote, files: string[]): Promise<Fleet> {
    const repositories = [
      { url: remote.url, paths: ['**'], allowLoopback: true },
    ];
    const backend = await startBackend({
      features: [gitModule],
      documents: Object.fromEntries(
        files.map((file, n) => [
          `app-${n}`,
          documentFor(remote.url, file, `app-${n}`),
        ]),
      ),
      config: { promotions: { grants: [{ name: 'bench', repositories }] } },
    });
    const pipelines: string[] = [];
    for (let n = 0; n < files.length; n++) {
      const entityRef = `component:default/app-${n}`;
      const { items } = await backend.client.listPipelines({ entityRef });
      pipelines.push(items[0].id);
    }
    return new Fleet(backend, pipelines);
  }

  /**
   * @param count - number of pipelines. Defaults to all
   * @returns milliseconds from the first request to the last completion
   */
  async promote(count?: number): Promise<number> {
    const { client } = this.backend;
    const pipelines = this.pipelines.slice(0, count);
    this.versions += 1;
    const version = `1.0.${this.versions}`;
    const freight: string[] = [];
    for (const pipeline of pipelines) {
      const { alias } = await client.createFreight(pipeline, {
        artifacts: [{ kind: 'generic', name: 'app', version }],
      });
      freight.push(alias);
    }
    const start = Date.now();
    const created = await Promise.all(
      pipelines.map((pipeline, n) =>
        client.createPromotion(pipeline, { stage: 'dev', freight: freight[n] }),
      ),
    );
    let end = start;
    for (const { promotion } of created.reverse()) {
      let details = await client.getPromotion(promotion!.id);
      while (!details.finishedAt) {
        await sleep(500);
        details = await client.getPromotion(promotion!.id);
      }
      if (details.phase !== 'Succeeded') {
        throw new Error(`A promotion failed: ${JSON.stringify(details.steps)}`);
      }
      end = Math.max(end, Date.parse(details.finishedAt));
    }
    return end - start;
  }

  stop(): Promise<void> {
    return this.backend.stop();
  }
}

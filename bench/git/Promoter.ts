import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  pipelineComponent,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { setTimeout as sleep } from 'node:timers/promises';
import { Remote } from '@promotions/testkit/git';
import { VALUES } from './repositories';

/** Every promotion clones, edits, commits and pushes. */
export const documentFor = (url: string, path = VALUES, key = 'image') => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: bench }
spec:
  stages:
    - name: dev
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: ${path}, set: { ${key}: '\${{ freight.version }}' } } }
          - { uses: git-commit, with: { message: 'dev: \${{ freight.version }}' } }
          - { uses: git-push }
`;

/** An in-process backend with one pipeline that pushes to the repository. */
export class Promoter {
  private versions = 0;

  private constructor(
    private readonly backend: RunningBackend,
    private readonly pipeline: string,
  ) {}

  static async start(remote: Remote): Promise<Promoter> {
    const { baseUrl } = remote.server;
    const documentUrl = `${baseUrl}/raw/${remote.repo}/document/promotions.yaml`;
    const repositories = [
      { url: remote.url, paths: ['**'], allowLoopback: true },
    ];
    const backend = await startBackend({
      features: [gitModule],
      entities: [pipelineComponent('bench', documentUrl)],
      config: { promotions: { grants: [{ name: 'bench', repositories }] } },
    });
    return new Promoter(backend, (await backend.pipeline()).id);
  }

  /** @returns milliseconds from request to completion */
  async promote(): Promise<number> {
    const { client } = this.backend;
    this.versions += 1;
    const { alias } = await client.createFreight(this.pipeline, {
      artifacts: [
        { kind: 'generic', name: 'app', version: `1.0.${this.versions}` },
      ],
    });
    const { promotion } = await client.createPromotion(this.pipeline, {
      stage: 'dev',
      freight: alias,
    });
    for (;;) {
      // Polling would take CPU time from the promotion.
      await sleep(1_000);
      const { phase, createdAt, finishedAt, steps } = await client.getPromotion(
        promotion!.id,
      );
      if (finishedAt && phase !== 'Succeeded') {
        throw new Error(`The promotion failed: ${JSON.stringify(steps)}`);
      }
      if (finishedAt) {
        return Date.parse(finishedAt) - Date.parse(createdAt);
      }
    }
  }

  stop(): Promise<void> {
    return this.backend.stop();
  }
}

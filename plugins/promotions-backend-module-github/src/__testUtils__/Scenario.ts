import { until } from '@promotions/testkit/engine';
import { DatabaseService } from '@backstage/backend-plugin-api';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { TestGithub } from '@promotions/testkit/github';
import { GithubBackend, startGithubBackend } from './Backend';

export const AUTOMATIC = {
  policies: [{ name: 'all', stages: ['dev'], autoPromotion: true }],
};

export function outputOf({ steps }: PromotionDetails, step: string) {
  return steps.find(({ id }) => id === step)?.output;
}

/** A pipeline with the single stage `dev`, which deploys to its own repository. */
export class Scenario {
  #backend?: GithubBackend;
  #pipelineId = '';

  constructor(readonly github: TestGithub) {}

  get repo() {
    return this.github.repo;
  }

  get client() {
    return this.#backend!.client;
  }

  /** Base URL of the plugin's API. */
  get url() {
    return this.#backend!.url;
  }

  /** The `promotion` of a stage with the pull-request strategy. */
  strategy(more = ''): string {
    return `{ strategy: pull-request, repository: '${this.github.cloneUrl}', update: { path: dev/values.yaml, set: { image.tag: '\${{ freight.version }}' } }${more} }`;
  }

  async writeDocument(promotion: string): Promise<void> {
    const values = 'image:\n  tag: 1.0.0\n';
    await this.repo.commit({
      'dev/values.yaml': values,
      'eu/values.yaml': values,
      'us/values.yaml': values,
      'promotions.yaml': `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
    - name: dev
      promotion: ${promotion}
`,
    });
  }

  async start(promotions = {}, database?: DatabaseService): Promise<void> {
    this.#backend = await startGithubBackend(this.github, {
      promotions,
      database,
    });
  }

  async stop(): Promise<void> {
    await this.#backend?.stop();
    this.#backend = undefined;
  }

  runTask(id: string) {
    return this.#backend!.runTask(id);
  }

  /** Writes the document and starts the backend. */
  async open(promotion: string, promotions = {}, database?: DatabaseService) {
    await this.writeDocument(promotion);
    await this.start(promotions, database);
    this.#pipelineId = (await this.#backend!.pipeline()).id;
  }

  freight(version: string) {
    return this.client.createFreight(this.#pipelineId, {
      artifacts: [{ kind: 'generic', name: 'app', version }],
    });
  }

  /** Promotes existing freight, and returns the id of the promotion. */
  async request(alias: string): Promise<string> {
    const { promotion } = await this.client.createPromotion(this.#pipelineId, {
      stage: 'dev',
      freight: alias,
    });
    return promotion!.id;
  }

  async promote(version: string): Promise<string> {
    return this.request((await this.freight(version)).alias);
  }

  ended(promotionId: string): Promise<PromotionDetails> {
    return until(async () => {
      const details = await this.client.getPromotion(promotionId);
      return details.finishedAt !== undefined && details;
    });
  }

  async stage(index = 0) {
    return (await this.client.getBoard(this.#pipelineId)).stages[index];
  }

  /** The stage's `PullRequestOpen` condition. */
  async condition() {
    const { conditions } = await this.stage();
    return conditions.find(({ type }) => type === 'PullRequestOpen');
  }

  untilCondition(status: string) {
    return until(async () => {
      const condition = await this.condition();
      return condition?.status === status && condition;
    });
  }

  timeline() {
    return this.client.listTimeline(this.#pipelineId, {});
  }
}

/** Gives a test its own GitHub and backend, so that it can run concurrently. */
export function withScenario<Args extends unknown[]>(
  test: (scenario: Scenario, ...args: Args) => Promise<void>,
) {
  return async (...args: Args) => {
    const scenario = new Scenario(await TestGithub.start());
    try {
      await test(scenario, ...args);
    } finally {
      await scenario.stop();
      await scenario.github.stop();
    }
  };
}

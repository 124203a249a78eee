import {
  PromotionsClient,
  CanaryActionRequest,
} from '@promotions/backstage-plugin-promotions-common';
import { CanaryAction } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { IMAGE, MANIFESTS } from './manifests';
import { ARGO_CD_ACTIONS, Component, Moment, World } from './World';

const TIMEOUT_MS = 150_000;

/** One component, as its team sees it. */
export class Shop {
  constructor(
    readonly component: Component,
    readonly world: World,
    readonly backend: {
      client: PromotionsClient;
      pipelineId: string;
      /** The notifications about all components. */
      notifications: Array<{ title: string; description?: string }>;
      runCommand(...args: string[]): Promise<{ code: number; stderr: string }>;
    },
  ) {}

  /** Whether Promotions can read the Rollout itself. */
  get hasDetails(): boolean {
    return this.component.transport !== 'kubernetes';
  }

  /** The notifications so far, without the name of the component. */
  get notifications(): string[] {
    const prefix = `${this.component.name}: `;
    return this.backend.notifications
      .filter(({ title }) => title.startsWith(prefix))
      .map(it => `${it.title.slice(prefix.length)} ${it.description}`);
  }

  async stage() {
    const { client, pipelineId } = this.backend;
    return (await client.getBoard(pipelineId)).stages[0];
  }

  /** Promoting an older version is a rollback. */
  async promote(version: string, options: object = {}): Promise<void> {
    const { client, pipelineId } = this.backend;
    const { id: freight } = await client.createFreight(pipelineId, {
      artifacts: [{ kind: 'image', repository: IMAGE, tag: version }],
    });
    const request = { stage: 'prod', freight, ...options };
    await client.createPromotion(pipelineId, request);
  }

  reach(version: string, health: Moment['health'], step?: number) {
    return this.world.reach(this.component, { version, health, step });
  }

  async expectVerified(version: string): Promise<void> {
    await this.reach(version, 'Healthy');
    const { summary } = await this.expectFinding('verified');
    expect(summary).toContain(`${version} is verified in prod`);
    expect((await this.stage()).canaries).toBeUndefined();
  }

  /** Waits for the first finding of the stage, and returns it with the kinds of its actions. */
  async expectFinding(kind: string, summary = /./) {
    const read = async () => (await this.stage()).findings![0];
    const finding = await until(async () => {
      const first = await read();
      return first.kind === kind && summary.test(first.summary) && first;
    }, TIMEOUT_MS).catch(read);
    expect(`${finding.kind} ${finding.summary}`).toMatch(
      new RegExp(`^${kind} .*${summary.source}`),
    );
    return { ...finding, advice: finding.actions.map(it => it.kind) };
  }

  async expectNotified(text: RegExp): Promise<void> {
    await until(() => this.notifications.some(it => text.test(it)), TIMEOUT_MS);
  }

  request(action: CanaryAction, fields: Omit<CanaryActionRequest, 'action'>) {
    const { client, pipelineId } = this.backend;
    return client.runCanaryAction(pipelineId, 'prod', { action, ...fields });
  }

  /** Runs the action that the board offers. Without Argo CD's API, there is none, and a user of Argo CD runs it. */
  async act(action: CanaryAction): Promise<void> {
    const { canaries = [], current } = await this.stage();
    if (this.hasDetails) {
      const { freight, step, revision } = canaries.find(it => it.action)!;
      await this.request(action, { freight: freight![0], step, revision });
      return;
    }
    const request = this.request(action, { freight: current[0].freight });
    expect(await readRefusal(request)).toMatch('cannot read the Rollout');
    await this.world.runAction(this.component, ARGO_CD_ACTIONS[action]);
  }

  /** Changes the pods of the Rollouts in git, and not their version. */
  async changeSetting(): Promise<void> {
    const { remote } = this.component;
    const text = await remote.file(MANIFESTS);
    await remote.commit('Add a worker', {
      [MANIFESTS]: text.replace('--workers=1', '--workers=2'),
    });
    await this.world.sync(this.component);
  }
}

/** Returns the status and the message of a request that must fail. */
export function readRefusal(request: Promise<unknown>): Promise<string> {
  return request.then(
    () => 'It has succeeded.',
    ({ statusCode, cause }: { statusCode?: number; cause?: Error }) =>
      `${statusCode} ${cause?.message}`,
  );
}

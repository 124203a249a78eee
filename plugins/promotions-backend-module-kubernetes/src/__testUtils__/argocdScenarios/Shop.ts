import {
  BoardStage,
  PromotionDetails,
  PromotionsClient,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { Remote } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { Cluster, Kind, PODS } from '../../cluster';
import { ArgoApplication, ArgoCd } from '../ArgoCd';
import { PodState, WorkloadPod } from '../SimulatedWorkloads';
import { until } from '../until';
import { APP_IMAGE, VALUES_FILE } from './chart';
import { STAGE } from './pipeline';
import { Integration, Transport } from './Scenario';

export const DEPLOYMENTS: Kind = {
  apiVersion: 'apps/v1',
  plural: 'deployments',
};

const POLL_INTERVAL_MS = 300;
const RECONCILE_INTERVAL_MS = 20_000;
const FINAL_OUTCOMES = [
  'Succeeded',
  'Failed',
  'Aborted',
  'Superseded',
  'RolledBack',
];

/**
 * The component of one scenario, as its team sees it: through the REST API,
 * git and the cluster. Its Application and namespace have the same name.
 */
export class Shop {
  constructor(
    readonly name: string,
    readonly integration: Integration,
    readonly remote: Remote,
    readonly argoCd: ArgoCd,
    readonly backend: {
      client: PromotionsClient;
      pipelineId: string;
      transport: Transport;
      /** Polls Argo CD now, instead of at the sender's interval. */
      poll(): Promise<void>;
    },
  ) {}

  get namespace(): Cluster {
    return this.argoCd.plane.admin(this.name);
  }

  get hasAutoSync(): boolean {
    return this.integration.endsWith('auto-sync');
  }

  /** Creates an Application with its namespace. The source defaults to the chart in git. */
  async createApplication(spec: object = {}, name = this.name): Promise<void> {
    await this.argoCd.plane.namespace(name);
    await this.argoCd.createApplication(...this.#definition(spec, name));
    await this.#waitForFirstSync();
  }

  /** Generates the Application from an ApplicationSet. */
  async createApplicationSet(name: string): Promise<void> {
    await this.argoCd.plane.namespace(this.name);
    await this.argoCd.createApplicationSet(
      name,
      ...this.#definition({}, this.name),
    );
    await this.#waitForFirstSync();
  }

  /** Starts a sync of the branch, as a user of Argo CD does. */
  async startSync(dryRun = false): Promise<void> {
    const revision = await this.remote.served('rev-parse', 'main');
    await this.argoCd.patchApplication(this.name, {
      operation: {
        initiatedBy: { username: 'ada' },
        sync: { revision, dryRun },
      },
      status: { operationState: null },
    });
  }

  #definition(
    spec: object,
    name: string,
  ): Parameters<ArgoCd['createApplication']> {
    const annotations = {
      'promotions.entityRef': `component:default/${this.name}`,
      'promotions.stage': STAGE,
      'promotions.target': 'eu',
      'promotions.update': 'true',
      ...(this.integration === 'notifications' && {
        'notifications.argoproj.io/subscribe.on-promotions.promotions': '',
      }),
    };
    const labels = { shop: this.name, integration: this.integration };
    const source = {
      repoURL: this.remote.url,
      targetRevision: 'main',
      path: 'chart',
    };
    return [
      { name, annotations, labels },
      {
        ...(!('sources' in spec || 'sourceHydrator' in spec) && { source }),
        ...(this.hasAutoSync && {
          // By default, Argo CD retries a failed automated sync for minutes.
          syncPolicy: { automated: {}, retry: { limit: 0 } },
        }),
        ...spec,
      },
    ];
  }

  async #waitForFirstSync() {
    if (this.hasAutoSync) {
      // Start from a settled Application, so that no push races with the first sync.
      await this.waitForApplication(
        ({ sync, health }) =>
          sync?.status === 'Synced' && health?.status === 'Healthy',
      );
    }
  }

  application(): Promise<ArgoApplication> {
    return this.argoCd.application(this.name);
  }

  /** Sets the simulated state of pods by image. Other pods work. */
  setPods(states: Record<string, PodState>): void {
    this.argoCd.workloads.setRule(this.name, image => states[image]);
  }

  /** Creates the freight of a version, and returns its id. */
  async publish(version: string): Promise<string> {
    const { client, pipelineId } = this.backend;
    const { id } = await client.createFreight(pipelineId, {
      artifacts: [{ kind: 'image', repository: APP_IMAGE, tag: version }],
    });
    return id;
  }

  /** Promotes a version manually and returns the promotion ID. */
  async promote(version: string): Promise<string> {
    const { client, pipelineId } = this.backend;
    const { promotion } = await client.createPromotion(pipelineId, {
      stage: STAGE,
      freight: await this.publish(version),
    });
    return promotion!.id;
  }

  /** Promotes each version, and expects it to be verified and to run. */
  async release(...versions: string[]): Promise<void> {
    for (const version of versions) {
      await this.expectVerified(await this.promote(version), version);
    }
  }

  async expectVerified(promotionId: string, version: string): Promise<void> {
    const { outcome } = await this.finished(promotionId);
    expect(outcome).toMatchObject({ state: 'Succeeded' });
    expect(await this.versions()).toEqual({
      stage: version,
      git: version,
      pods: [version],
    });
    expect((await this.stage()).targets[0].state).toMatchObject({
      phase: 'Succeeded',
      drift: false,
    });
  }

  /** Expects a promotion to stay unverified after its steps have succeeded. */
  async expectUnverified(promotionId: string): Promise<void> {
    await this.stepsEnded(promotionId);
    await this.expectFor(3_000, async () => {
      const { outcome } = await this.promotion(promotionId);
      expect(outcome?.state).toMatch(/^(Deploying|Verifying)$/);
    });
  }

  async abort(promotionId: string): Promise<void> {
    await this.backend.client.abortPromotion(promotionId);
  }

  promotion(id: string): Promise<PromotionDetails> {
    return this.backend.client.getPromotion(id);
  }

  stepsEnded(id: string): Promise<PromotionDetails> {
    return this.waitFor(async () => {
      const promotion = await this.promotion(id);
      return promotion.finishedAt !== undefined && promotion;
    });
  }

  /** Waits for the end of a promotion and of its verification. */
  finished(id: string): Promise<PromotionDetails> {
    return this.waitFor(async () => {
      const promotion = await this.promotion(id);
      return FINAL_OUTCOMES.includes(promotion.outcome!.state) && promotion;
    });
  }

  /** Returns all promotions, oldest first. */
  async promotions(): Promise<{ id: string; version?: string }[]> {
    const { client, pipelineId } = this.backend;
    const { items } = await client.listPromotions(pipelineId, {});
    const versions = await this.#versionsById();
    return items
      .map(({ id, freight }) => ({ id, version: versions.get(freight[0]) }))
      .reverse();
  }

  async stage(): Promise<BoardStage> {
    const { client, pipelineId } = this.backend;
    return (await client.getBoard(pipelineId)).stages[0];
  }

  /** Returns the timeline, newest first. */
  async timeline(): Promise<TimelineEntry[]> {
    const { client, pipelineId } = this.backend;
    return (await client.listTimeline(pipelineId, { limit: 100 })).items;
  }

  /** Returns the version according to Promotions, to git and to the Deployment's pods. */
  async versions() {
    const [current] = (await this.stage()).current;
    const { items } = await this.namespace.list<WorkloadPod>(PODS, {
      labelSelector: 'app=web',
    });
    return {
      stage: (await this.#versionsById()).get(current?.freight),
      git: parse(await this.remote.file(VALUES_FILE)).tag as string,
      pods: items.map(({ spec }) => spec.containers[0].image.split(':')[1]),
    };
  }

  waitFor<T>(poll: () => Promise<T | undefined | false>): Promise<T> {
    const pollAndPause = async () => (await poll()) || (await this.#pause());
    // The error of a timeout quotes the function.
    return until(Object.assign(pollAndPause, { toString: () => `${poll}` }));
  }

  /**
   * A busy Argo CD can miss a change in the cluster until its next periodic
   * reconciliation, which is later than the timeout, so this requests one.
   */
  async waitForApplication(
    matches: (status: NonNullable<ArgoApplication['status']>) => unknown,
  ): Promise<void> {
    let reconcileAt = Date.now() + RECONCILE_INTERVAL_MS;
    const poll = async () => {
      if (Date.now() > reconcileAt) {
        await this.argoCd.refresh(this.name);
        reconcileAt = Date.now() + RECONCILE_INTERVAL_MS;
      }
      return Boolean(matches((await this.application()).status ?? {}));
    };
    await this.waitFor(Object.assign(poll, { toString: () => `${matches}` }));
  }

  /**
   * Requests the reconciliation that Argo CD would start within three minutes.
   * Its times are whole seconds, so one in the same second does not count.
   */
  async reconcile(): Promise<void> {
    const { status } = await this.application();
    const times = [status?.reconciledAt, status?.operationState?.finishedAt];
    await this.waitFor(async () => {
      await this.argoCd.refresh(this.name);
      const reconciledAt = (await this.application()).status?.reconciledAt;
      return reconciledAt && times.every(time => !time || reconciledAt > time);
    });
  }

  async waitForCondition(message: RegExp): Promise<void> {
    await this.waitFor(async () =>
      (await this.stage()).conditions.some(item =>
        message.test(item.message ?? ''),
      ),
    );
  }

  /** Repeats an assertion for a period, to show that something does not happen. */
  async expectFor(ms: number, assertion: () => Promise<void>): Promise<void> {
    const end = Date.now() + ms;
    do {
      await this.#pause();
      await assertion();
    } while (Date.now() < end);
  }

  /** Describes the state of both systems, for the message of a failed test. */
  async describe(): Promise<string> {
    const { conditions, targets, run } = await this.stage();
    const { metadata, operation, status } = await this.application();
    const timeline = (await this.timeline()).reverse();
    const last = (await this.promotions()).at(-1);
    const steps = last ? (await this.promotion(last.id)).steps : [];
    const { sync, health, summary } = status ?? {};
    return [
      JSON.stringify({ sync: sync?.status, health, summary }),
      ...steps.map(({ uses, state, message }) => `${uses} ${state} ${message}`),
      JSON.stringify({ annotations: metadata.annotations, operation }),
      ...timeline.map(({ at, kind, message }) => `${at} ${kind}: ${message}`),
      JSON.stringify({ conditions, targets, run }),
      JSON.stringify({ ...status, history: undefined, resources: undefined }),
    ].join('\n');
  }

  async #pause(): Promise<undefined> {
    if (this.integration === 'polling') {
      await this.backend.poll();
    }
    return sleep(POLL_INTERVAL_MS, undefined);
  }

  async #versionsById(): Promise<Map<string, string | undefined>> {
    const { client, pipelineId } = this.backend;
    const { items } = await client.listFreight(pipelineId, {});
    return new Map(
      items.map(({ id, artifacts: [artifact] }) => [
        id,
        artifact.kind === 'image' ? artifact.tag : undefined,
      ]),
    );
  }
}

import { BackendFeature } from '@backstage/backend-plugin-api';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { BackendOptions, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { reportDeployment } from '@promotions/testkit/http';
import gitModule from '..';

export const CLUSTER = { name: 'cluster', secret: 'the-secret-of-the-cluster' };
export const ARGO_CD = { name: 'argocd', secret: 'the-secret-of-argo-cd' };

export const values = (tag: string) => `replicas: 1\nimage:\n  tag: ${tag}\n`;

/** A stage that sets `image.tag` in `<pipeline>/<stage>.yaml`. */
export function valuesStage(url: string, name: string, extra: object = {}) {
  const set = { 'image.tag': '${{ freight.version }}' };
  const path = '${{ pipeline.name }}/${{ stage.name }}.yaml';
  return pushingStage(
    url,
    name,
    [{ uses: 'yaml-update', with: { path, set } }],
    extra,
  );
}

/** A stage that clones, runs the steps, commits and pushes. */
export function pushingStage(
  url: string,
  name: string,
  steps: object[],
  { after = [], ...extra }: { after?: object[]; targets?: object[] } = {},
) {
  return {
    name,
    ...extra,
    promotion: {
      steps: [
        { uses: 'git-clone', with: { url } },
        ...steps,
        { uses: 'git-commit', with: { message: name } },
        { uses: 'git-push' },
        ...after,
      ],
    },
  };
}

export interface SharedBranchOptions extends Pick<BackendOptions, 'database'> {
  /** The stages of each pipeline, by its name. */
  pipelines: Record<string, object[]>;
  /** The origins of pipelines, by name. Polled every second. */
  origins?: Record<string, object[]>;
  policies?: object[];
  environments?: object[];
  bundles?: object;
  limits?: object;
  features?: BackendFeature[];
}

/** Starts a backend whose pipelines write to one real repository. */
export async function startOnBranch(
  remote: BareRemote,
  {
    pipelines,
    origins,
    policies = [],
    environments = [],
    bundles,
    limits = {},
    features = [],
    database,
  }: SharedBranchOptions,
) {
  const documents = Object.fromEntries(
    Object.entries(pipelines).map(([name, stages]) => [
      name,
      JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name },
        spec: { origins: origins?.[name], stages, tasks: bundles },
      }),
    ]),
  );
  const backend = await startBackend({
    features: [gitModule, ...features],
    database,
    documents,
    config: {
      promotions: {
        ...(origins && { discovery: { interval: '1s' } }),
        policies,
        environments,
        limits,
        senders: [
          { name: CLUSTER.name, secrets: [CLUSTER.secret] },
          { name: ARGO_CD.name, secrets: [ARGO_CD.secret], format: 'argocd' },
        ],
        grants: [
          {
            name: 'git',
            repositories: [
              { url: remote.url, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
      },
    },
  });
  const { items } = await backend.client.listPipelines({ limit: 100 });
  return {
    backend,
    documents,
    poll: () => backend.runTask('poll-desired-state'),
    pipeline(name: string) {
      const { id, document } = items.find(item => item.name === name)!;
      expect(document.errors).toEqual([]);
      return pipelineDriver(backend, id);
    },
  };
}

export type PipelineDriver = ReturnType<typeof pipelineDriver>;

function pipelineDriver(
  backend: Awaited<ReturnType<typeof startBackend>>,
  id: string,
) {
  const client = backend.as('ada');
  const stage = async (name: string) =>
    (await client.getBoard(id)).stages.find(each => each.name === name)!;
  const ended = (promotionId: string) =>
    until(async () => {
      const details = await client.getPromotion(promotionId);
      return details.finishedAt !== undefined && details;
    });
  return {
    id,
    client,
    stage,
    ended,
    /** Waits until the stage meets the condition, and returns it. */
    stageWhen: (name: string, isMet: (stage: BoardStage) => unknown) =>
      until(async () => {
        const found = await stage(name);
        return Boolean(isMet(found)) && found;
      }),
    /** Creates a version, and returns its ID. */
    async release(tag: string) {
      const artifacts = [
        { kind: 'image' as const, repository: 'acme/shop', tag },
      ];
      return (await client.createFreight(id, { artifacts })).id;
    },
    async promote(name: string, freight: string) {
      const request = { stage: name, freight };
      return ended((await client.createPromotion(id, request)).promotion!.id);
    },
    async status(freight: string) {
      const board = await client.getBoard(id);
      return board.freight.find(item => item.id === freight)!.status;
    },
    async outsideChanges() {
      const { items } = await client.listTimeline(id, { limit: 100 });
      return items.filter(it => it.kind === 'stage.changedOutside').reverse();
    },
    send: (name: string, revision: string, phase: string) =>
      reportDeployment(backend.url, CLUSTER, {
        pipeline: id,
        stage: name,
        target: 'eu',
        revision,
        phase,
      }),
    /** Reports a deployment to target `eu`, and waits until it is resolved. */
    async report(name: string, revision: string, phase = 'Succeeded') {
      await this.send(name, revision, phase);
      return this.stageWhen(
        name,
        ({ targets: [{ state }] }) =>
          state?.revision === revision &&
          state.phase === phase &&
          (state.freight ?? state.drift),
      );
    },
  };
}

import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { pipelineComponent, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { reportDeployment } from '@promotions/testkit/http';
import { TestServer } from '@promotions/testkit/net';

const BOT = { name: 'bot', secret: 'the-secret-of-the-deploying-bot' };

type Step = { id?: string; name?: string; uses: string; with: object };

/** The data that the editor controls. A change edits it in place. */
export interface Editable {
  prod: {
    name: string;
    description?: string;
    environment?: string;
    labels: Record<string, string>;
    healthy?: string[];
    targets?: Array<{ name: string }>;
    promotion: { vars: Record<string, string>; steps: Step[] };
    verification: { tasks: Step[] };
    promotionTasks: Step[];
  };
  otherStages: object[];
  bundles: { deploy: { steps: Step[] } };
  annotations: Record<string, string>;
  freight: {
    alias: string;
    labels: Record<string, string>;
    metadata: Record<string, string>;
  };
  /** Returns a step that writes the text to production. */
  write(body: string): Step;
}

/** Where a release can be paused. */
type Pause = 'steps' | 'verification';

/** Everything that the original steps and tasks read. */
const INPUTS = [
  'freight.version',
  'freight.alias',
  'freight.metadata.build',
  'freight.labels.track',
  "entity.metadata.annotations['example.com/region']",
  'vars.replicas',
  'stage.labels.tier',
]
  .map(expression => `\${{ ${expression} }}`)
  .join(' ');

function original(url: string, name: string): Editable {
  const write = (body: string): Step => ({
    uses: 'http',
    with: { url: `${url}/prod/${name}`, method: 'POST', body },
  });
  const pause = (at: Pause): Step => ({
    uses: 'http',
    with: { url: `${url}/pause/${name}/${at}`, timeout: '1m' },
  });
  return {
    prod: {
      name: 'prod',
      labels: { tier: 'gold' },
      promotion: {
        vars: { replicas: '3' },
        steps: [
          pause('steps'),
          // Makes the worker read the entity and the freight again.
          { uses: 'set-metadata', with: { set: { deployed: 'yes' } } },
          { uses: 'task:deploy', with: {} },
        ],
      },
      verification: { tasks: [pause('verification')] },
      promotionTasks: [write(`announce ${INPUTS}`)],
    },
    otherStages: [],
    bundles: { deploy: { steps: [write(`deploy ${INPUTS}`)] } },
    annotations: { 'example.com/region': 'eu' },
    freight: {
      alias: 'spring',
      labels: { track: 'stable' },
      metadata: { build: '41' },
    },
    write,
  };
}

function documentOf(name: string, { prod, otherStages, bundles }: Editable) {
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { stages: [prod, ...otherStages], tasks: bundles },
  });
}

/**
 * Starts one backend with a component for each name, and a simulated production
 * that records what is written to it. A policy requires two approvals there,
 * except of the `ungated` components, which it rolls back automatically.
 */
export async function startEditedPipelines(names: string[], ungated: string[]) {
  const paused = new Map<string, Promise<void>>();
  const server = await TestServer.start(async ({ path }) => {
    await paused.get(path);
    return {};
  });
  const documents = Object.fromEntries(
    names.map(name => [name, documentOf(name, original(server.url, name))]),
  );
  const entities = names.map(name =>
    pipelineComponent(name, `https://git.example.com/${name}/promotions.yaml`),
  );
  const annotate = (name: string, { annotations }: Editable) =>
    Object.assign(
      entities[names.indexOf(name)].metadata.annotations!,
      annotations,
    );
  names.forEach(name => annotate(name, original(server.url, name)));
  const isUngated = { 'metadata.name': { $in: ungated } };
  const backend = await startBackend({
    documents,
    features: [catalogServiceMock.factory({ entities })],
    config: {
      promotions: {
        grants: [
          { name: 'all', hosts: [{ host: server.host, allowLoopback: true }] },
        ],
        environments: [
          { name: 'development' },
          {
            name: 'production',
            owns: { hosts: [{ host: server.host, paths: ['/prod'] }] },
          },
        ],
        policies: [
          {
            name: 'release',
            environments: ['production'],
            entities: { $not: isUngated },
            gates: [{ name: 'two', approval: { count: 2 } }],
          },
          {
            name: 'careful',
            entities: isUngated,
            autoRollback: true,
            rollbackGracePeriod: '0s',
          },
        ],
        senders: [{ name: BOT.name, secrets: [BOT.secret] }],
        limits: { drain: '1s' },
      },
    },
  });
  const client = backend.as('ada');

  const open = async (name: string) => {
    const entityRef = `component:default/${name}`;
    const [{ id }] = (await client.listPipelines({ entityRef })).items;
    let state = original(server.url, name);
    const { id: freight } = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
      ...state.freight,
    });
    const about = () => ({ stage: state.prod.name, freight });
    const latestRun = async () => (await client.listRuns(id)).items[0];
    /** Refusals are expected here; other errors are not. */
    const mayBeRefused = (call: Promise<unknown>) =>
      call.catch(error => {
        if (![409, 422].includes(error.statusCode)) {
          throw error;
        }
      });
    return {
      /** Applies the changes to the original document, entity and freight. */
      async edit(...changes: Array<(editable: Editable) => void>) {
        state = original(server.url, name);
        changes.forEach(change => change(state));
        documents[name] = documentOf(name, state);
        annotate(name, state);
        expect((await client.refreshPipeline(id)).document.errors).toEqual([]);
        await client.updateFreight(id, freight, state.freight);
      },
      async approve(...users: string[]) {
        for (const user of users) {
          await backend.as(user).approve(id, {
            ...about(),
            gate: 'release/two',
            decision: 'approve',
          });
        }
      },
      request: () =>
        mayBeRefused(client.createPromotion(id, { ...about(), request: true })),
      /** Confirms the changed plan of the request, if it needs that. */
      async confirm() {
        const [pending] = (await client.listPromotions(id)).items;
        const { planChange } = await client.getPromotion(pending.id);
        await client.createPromotion(id, {
          ...about(),
          plan: planChange?.plan,
        });
      },
      async promoteNextVersion() {
        const next = await client.createFreight(id, {
          ...state.freight,
          alias: 'summer',
          artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
        });
        await client.createPromotion(id, { ...about(), freight: next.id });
      },
      /** Reports a version from the target `eu`, and returns its promotion task. */
      async report(version: string) {
        const { id: reported } = await client.createFreight(id, {
          artifacts: [{ kind: 'generic', name: 'app', version }],
        });
        await reportDeployment(backend.url, BOT, {
          pipeline: id,
          stage: 'prod',
          target: 'eu',
          revision: version,
        });
        return until(async () => {
          const run = await latestRun();
          const tasks =
            run?.freight === reported
              ? (await client.getRun(run.id)).tasks
              : [];
          return tasks.find(it => it.phase === 'promotionTasks');
        });
      },
      reportUnhealthy: () =>
        client.reportCondition(id, 'prod', 'Up', { status: 'False' }),
      /** Reports health once the steps of the rollback have ended. */
      async recover() {
        await until(async () => {
          const { items } = await client.listPromotions(id);
          return items.every(({ phase }) => phase !== 'Running');
        });
        await client.reportCondition(id, 'prod', 'Up', { status: 'True' });
      },
      rerun: async () =>
        mayBeRefused(
          client.rerun((await latestRun()).id, { phase: 'verification' }),
        ),
      freeze: () =>
        client.createFreeze({
          name,
          reason: 'Incident.',
          entities: { 'metadata.name': name },
          windows: [
            { from: '2000-01-01T00:00:00Z', to: '2999-01-01T00:00:00Z' },
          ],
        }),
      /** Ends a freeze, and evaluates the pipeline without delay. */
      async unfreeze(freeze: { id: string }) {
        await client.deleteFreeze(freeze.id);
        await client.updateFreight(id, freight, state.freight);
      },
      /** Starts a release, and runs `meanwhile` while it is paused. */
      async whilePaused(
        at: Pause,
        start: () => Promise<unknown>,
        meanwhile: () => Promise<unknown>,
      ) {
        const path = `/pause/${name}/${at}`;
        let resume = () => {};
        paused.set(path, new Promise(resolve => (resume = resolve)));
        try {
          await start();
          await until(() => server.recorded.some(item => item.path === path));
          await meanwhile();
        } finally {
          resume();
        }
      },
      /** Waits until nothing runs, and returns what production has received. */
      async writes() {
        await until(async () => {
          const { items } = await client.listPromotions(id);
          return (
            items.every(({ phase }) => phase !== 'Running') &&
            (await latestRun())?.state !== 'Progressing'
          );
        });
        return server.recorded
          .filter(({ path }) => path === `/prod/${name}`)
          .map(({ body }) => body);
      },
    };
  };
  return {
    open,
    async stop() {
      await backend.stop();
      await server.stop();
    },
  };
}

export type EditedPipelines = Awaited<ReturnType<typeof startEditedPipelines>>;
export type EditedPipeline = Awaited<ReturnType<EditedPipelines['open']>>;

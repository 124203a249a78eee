import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import {
  reconcileConfig,
  ReconcileContext,
} from '../../../plugins/promotions-backend-module-kubernetes/src/flux/context';
import { fluxReconcile } from '../../../plugins/promotions-backend-module-kubernetes/src/flux/reconcile';
import { Recording, REPOSITORY } from '../lib/recording';
import { locateDeployer } from './queries';
import { RecordedCluster } from './RecordedCluster';

interface Options {
  hasLaterStep?: boolean;
  /** Runs the step as a user's retry, which pushes nothing. */
  isRetry?: boolean;
}

/** Polls `flux-reconcile` on each frame since Flux fetched a version, until the step ends. */
export async function replayStep(
  recording: Recording,
  version: string,
  options: Options = {},
) {
  const { frames, commits } = recording;
  const { hash } = commits.find(it => it.version === version)!;
  const start = frames.findIndex(({ objects }) =>
    JSON.stringify(
      objects['GitRepository/flux-system'].status?.artifact,
    ).includes(hash),
  );
  const cluster = new RecordedCluster(frames[start]);
  const runner = fluxReconcile(cluster.clusters);
  const config = reconcileConfig.parse(locateDeployer(recording));
  const context = createContext(config, recording, version, options);
  const messages: string[] = [];
  const poll = async () => {
    const result = await runner.run(context);
    context.lastOutput = result.output;
    messages.push(result.message ?? '');
    return result;
  };
  // The polls of a real step continue after Flux's last change.
  const idle = Array.from({ length: 5 }, () => frames.at(-1)!);
  for (const frame of [...frames.slice(start), ...idle]) {
    cluster.frame = frame;
    const earlierRequests = cluster.requests.length;
    let result = await poll();
    if (cluster.requests.length > earlierRequests) {
      // The request is acknowledged within the same frame.
      result = await poll();
    }
    if (result.status !== 'Running') {
      return {
        ...result,
        messages,
        workload: frame.workload,
        requests: cluster.requests,
      };
    }
  }
  throw new Error(`The step did not end: ${messages.at(-1)}`);
}

function createContext(
  config: ReconcileContext['config'],
  { commits }: Recording,
  version: string,
  { hasLaterStep, isRetry }: Options,
) {
  const context = createMockStepContext({
    config,
    pipeline: {
      id: 'orders',
      name: 'orders',
      entityRef: 'component:default/orders',
    },
    stage: { name: 'prod' },
    promotion: isRetry ? { retryOf: 'failed', trigger: 'person' } : {},
  });
  const hashes = commits
    .filter(it => it.version === version)
    .map(it => it.hash);
  const artifacts = [
    {
      kind: 'image',
      name: 'orders',
      repository: 'registry.test/orders',
      tag: version,
    },
  ];
  context.freight = [{ artifacts }] as typeof context.freight;
  context.stage.promotion.steps = [
    { id: context.alias, uses: 'flux-reconcile' },
    ...(hasLaterStep ? [{ id: 'later', uses: 'http' }] : []),
  ] as typeof context.stage.promotion.steps;
  context.left = [
    {
      repository: REPOSITORY,
      branch: 'main',
      revision: hashes[0],
      unchanged: isRetry,
    },
  ];
  context.commitsIn = async ({ commit, among }) =>
    hashes.includes(commit) ? among : [];
  return context;
}

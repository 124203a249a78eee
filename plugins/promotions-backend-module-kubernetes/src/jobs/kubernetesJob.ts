import { stepLimits } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  StepContext,
  StepResult,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  Cluster,
  Clusters,
  retryWhileUnavailable,
  ignoreReason,
} from '../cluster';
import { describeRefusal } from '../gitops/preflight';
import { Allowances, findDisallowed } from './allowances';
import { JobConfig, jobConfig, JobOutput, jobOutput } from './config';
import { copyLogs } from './logs';
import { jobManifest, jobName, secretManifest } from './manifests';
import {
  formatCause,
  cannotStart,
  describePod,
  describeProgress,
  finalConditionOf,
  evictionOf,
  Job,
  JOBS,
  podsOf,
  stateOf,
} from './status';

type Context = StepContext<JobConfig>;

const TIMEOUT_MS = 15 * 60_000;

export function kubernetesJob(
  clusters: Clusters,
  allowances: Allowances,
): StepRunner {
  return createStepRunner({
    uses: 'kubernetes-job',
    description:
      'Runs a container as a Kubernetes Job and waits for it to finish.',
    writes: () => 'resources',
    secretFields: ['env'],
    schema: { config: jobConfig, output: jobOutput },
    defaults: { timeout: TIMEOUT_MS },
    needs: ({ cluster, namespace }) => ({ clusters: [{ cluster, namespace }] }),
    problems: config =>
      config.cluster.includes('${{') ? [] : findDisallowed(allowances, config),
    async preflight(context) {
      const cluster = await clusters.connect(context, context.config);
      // Any read fails if the cluster is not configured, or denies access.
      return cluster
        .get(JOBS, 'preflight')
        .then(() => undefined, describeRefusal);
    },
    run: context =>
      retryWhileUnavailable(context, async () => {
        const cluster = await clusters.connect(context, context.config);
        const job = context.lastOutput
          ? await cluster.get<Job>(JOBS, jobName(context))
          : await start(context, cluster, allowances);
        if (!job || job.metadata.deletionTimestamp) {
          throw new TerminalError(
            `${titleOf(
              context,
            )} was deleted before it reported a result. Rerun the tasks, or promote again.`,
          );
        }
        return poll(context, cluster, job);
      }),
    finalOnSuccess: true,
    async withdraw(context) {
      const cluster = await clusters.connect(context, context.config);
      const job = await cluster.get<Job>(JOBS, jobName(context));
      // A finished Job is retained until its TTL expires, for inspection.
      if (!job || finalConditionOf(job)) {
        return;
      }
      try {
        await copyLogs(
          cluster,
          await podsOf(cluster, job),
          context.logger,
          loggedBy(context),
        );
      } finally {
        await cluster.delete(JOBS, job.metadata.name);
        context.logger.info(`${titleOf(context)} was deleted with its pods.`);
      }
    },
  });
}

/** Creates the Job and its Secret, unless an earlier attempt already did. */
async function start(
  context: Context,
  cluster: Cluster,
  allowances: Allowances,
): Promise<Job> {
  const [problem] = findDisallowed(allowances, context.config);
  if (problem) {
    throw new TerminalError(problem.message);
  }
  const step = context.stage.promotion.steps.find(
    ({ id }) => id === context.alias,
  );
  const { errorThreshold, timeout = TIMEOUT_MS } = stepLimits(
    step ?? { retry: {} },
  );
  const job =
    (await cluster.get<Job>(JOBS, jobName(context))) ??
    (await cluster.create<Job>(
      JOBS,
      jobManifest(context, { errorThreshold, timeout }),
    ));
  const secret = secretManifest(context, job);
  if (secret) {
    await cluster
      .create({ apiVersion: 'v1', plural: 'secrets' }, secret)
      .catch(ignoreReason('AlreadyExists'));
  }
  return job;
}

async function poll(
  context: Context,
  cluster: Cluster,
  job: Job,
): Promise<StepResult<JobOutput>> {
  const pods = await podsOf(cluster, job);
  const logged = await copyLogs(
    cluster,
    pods,
    context.logger,
    loggedBy(context),
  );
  const pod = pods.filter(each => !evictionOf(each)).at(-1);
  const { terminated } = stateOf(pod);
  const output = { job: job.metadata.name, result: terminated?.message ?? '' };
  const title = titleOf(context);
  const end = finalConditionOf(job);
  if (end?.type === 'Complete') {
    return { status: 'Succeeded', message: `${title} succeeded.`, output };
  }
  if (end || cannotStart(pod)) {
    const cause =
      end?.reason === 'BackoffLimitExceeded' && pod ? '' : formatCause(end);
    const message = `${title} failed${cause}.${
      pod ? ` ${describePod(pod)}` : ''
    }`;
    // Terminal, because the step's retries are performed by the Job, which has used them up.
    return { status: 'Failed', terminal: true, message, output };
  }
  const age = context.now().getTime() - Date.parse(context.startedAt);
  return {
    status: 'Running',
    message: `${title} has not finished. ${await describeProgress(
      cluster,
      job,
      pods.at(-1),
    )}`,
    output: { job: output.job, logged },
    retryAfterMs: Math.round(Math.min(10_000, Math.max(1000, age / 10))),
  };
}

function loggedBy({ lastOutput }: Context): JobOutput['logged'] {
  return jobOutput.safeParse(lastOutput).data?.logged;
}

function titleOf(context: Context): string {
  return `Job ${context.config.namespace}/${jobName(context)}`;
}

import {
  CommitStatus,
  CommitStatuses,
  ForgeApi,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { findCommit } from './commits';
import { pipelineSchema } from './responses';

const PAGE_LIMIT = { pages: 10, perPage: 100 };

/** Sources of pipelines that GitLab does not count towards a commit's status. */
const DETACHED_SOURCES = [
  'container_registry_push',
  'duo_workflow',
  'ondemand_dast_scan',
  'ondemand_dast_validation',
  'parent_pipeline',
  'security_orchestration_policy',
  'webide',
];

const statusSchema = z.object({
  id: z.number(),
  pipeline_id: z.number().nullish(),
  name: z.string(),
  status: z.string(),
  allow_failure: z.boolean().nullish(),
  target_url: z.string().nullish(),
});

type Job = z.infer<typeof statusSchema>;
type Pipeline = z.infer<typeof pipelineSchema>;

/** Maps the status of a job or pipeline. Unknown statuses count as pending. */
export function stateOf(run: {
  status: string;
  allow_failure?: boolean | null;
}): CommitStatus['state'] {
  switch (run.status) {
    case 'success':
      return 'passed';
    case 'skipped':
      return 'skipped';
    case 'failed':
    case 'canceled':
      return run.allow_failure ? 'skipped' : 'failed';
    case 'manual':
      return run.allow_failure ? 'skipped' : 'pending';
    default:
      return 'pending';
  }
}

/**
 * Returns the jobs and external statuses of a commit, plus its pipelines as
 * `pipeline`, because a pipeline with an invalid definition fails without any
 * job. A later pipeline replaces only what it ran again, and a scheduled one
 * replaces only other scheduled ones.
 */
export async function readStatuses(
  api: ForgeApi,
  ref: string,
): Promise<CommitStatuses> {
  // The statuses endpoint requires the full hash.
  const commit = await findCommit(api, ref);
  if (!commit) {
    throw new TerminalError(
      `The project has no commit, branch or tag "${api.shown(
        ref,
      )}". Check \`ref\` and \`repository\`.`,
    );
  }
  const jobs = await api.pages(
    {
      path: `/repository/commits/${commit.id}/statuses`,
      query: { order_by: 'id', sort: 'desc' },
    },
    statusSchema.array(),
    PAGE_LIMIT,
  );
  const pipelines = await readPipelines(api, commit.id);
  const current = currentJobs(jobs, pipelines);
  const maxJobs = PAGE_LIMIT.pages * PAGE_LIMIT.perPage;
  return {
    statuses: [
      ...currentPipelines(pipelines, current).map(pipeline => ({
        name: 'pipeline',
        state: stateOf(pipeline),
        url: pipeline.web_url,
      })),
      ...current.map(job => ({
        name: job.name,
        state: stateOf(job),
        ...(job.target_url && { url: job.target_url }),
      })),
    ],
    ...(jobs.length >= maxJobs && {
      incomplete: `Only the first ${maxJobs} jobs of a commit are read.`,
    }),
  };
}

/** Returns the pipelines of a commit, newest first. */
async function readPipelines(api: ForgeApi, sha: string): Promise<Pipeline[]> {
  const { perPage } = PAGE_LIMIT;
  const list = (filter = {}) =>
    api.pages(
      {
        path: '/pipelines',
        query: { sha, order_by: 'id', sort: 'desc', ...filter },
      },
      pipelineSchema.array(),
      { pages: 1, perPage },
    );
  const newest = await list();
  // Scheduled pipelines can fill the only page that is read, so a full page
  // needs a second request for the pipelines of pushes.
  const pushes = newest.length < perPage ? [] : await list({ source: 'push' });
  return [
    ...newest,
    ...pushes.filter(({ id }) => id < newest[perPage - 1].id),
  ].filter(({ source }) => !DETACHED_SOURCES.includes(source ?? ''));
}

function isScheduled(pipeline: Pipeline | undefined): boolean {
  return pipeline?.source === 'schedule';
}

/** The latest run of each job. A job that did not run replaces no result. */
function currentJobs(jobs: Job[], pipelines: Pipeline[]): Job[] {
  const byId = new Map(pipelines.map(pipeline => [pipeline.id, pipeline]));
  const didRun = (job: Job) =>
    job.status !== 'skipped' && !(job.status === 'manual' && job.allow_failure);
  const latest = new Map<string, Job>();
  for (const job of [...jobs].sort((a, b) => a.id - b.id)) {
    const key = `${isScheduled(byId.get(job.pipeline_id ?? 0))} ${job.name}`;
    const earlier = latest.get(key);
    if (!earlier || didRun(job) || !didRun(earlier)) {
      latest.set(key, job);
    }
  }
  return [...latest.values()];
}

/**
 * The newest scheduled and the newest other pipeline, and the pipelines of
 * pushes whose failed or unfinished jobs have not run again.
 */
function currentPipelines(pipelines: Pipeline[], jobs: Job[]): Pipeline[] {
  const newest = [
    pipelines.find(isScheduled),
    pipelines.find(pipeline => !isScheduled(pipeline)),
  ];
  const unresolved = jobs
    .filter(job => ['failed', 'pending'].includes(stateOf(job)))
    .map(job => job.pipeline_id);
  return pipelines.filter(
    pipeline =>
      newest.includes(pipeline) ||
      (pipeline.source === 'push' && unresolved.includes(pipeline.id)),
  );
}

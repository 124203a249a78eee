import {
  CommitStatus,
  CommitStatuses,
  ForgeApi,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { findCommit } from './commits';

const PAGE_LIMIT = { pages: 10, perPage: 100 };

const statusSchema = z.object({
  id: z.number(),
  name: z.string(),
  status: z.string(),
  allow_failure: z.boolean().nullish(),
  target_url: z.string().nullish(),
});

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
 * Returns the jobs and external statuses of a commit, plus its latest pipeline
 * as `pipeline`, because a pipeline with an invalid definition fails without
 * any job.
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
  // A job runs once per pipeline; keep the latest run.
  const latest = new Map(
    jobs.sort((a, b) => a.id - b.id).map(job => [job.name, job]),
  );
  const { last_pipeline: pipeline } = commit;
  const maxJobs = PAGE_LIMIT.pages * PAGE_LIMIT.perPage;
  return {
    statuses: [
      ...(pipeline
        ? [
            {
              name: 'pipeline',
              state: stateOf(pipeline),
              url: pipeline.web_url,
            },
          ]
        : []),
      ...[...latest.values()].map(job => ({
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

import {
  CommitStatus,
  CommitStatuses,
  ForgeApi,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { findCommit } from './commits';

const LISTED = { pages: 10, perPage: 100 };

const statusSchema = z.object({
  id: z.number(),
  name: z.string(),
  status: z.string(),
  allow_failure: z.boolean().nullish(),
  target_url: z.string().nullish(),
});

/** Of a job or a pipeline. What is not known has not ended. */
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
 * The jobs and external statuses of a commit, and its newest pipeline as
 * `pipeline`: one with an invalid definition fails without any job.
 */
export async function readStatuses(
  api: ForgeApi,
  ref: string,
): Promise<CommitStatuses> {
  // Statuses are found by the whole hash alone.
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
    LISTED,
  );
  // Each pipeline of the commit has its own run of a job.
  const latest = new Map(
    jobs.sort((a, b) => a.id - b.id).map(job => [job.name, job]),
  );
  const { last_pipeline: pipeline } = commit;
  const most = LISTED.pages * LISTED.perPage;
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
    ...(jobs.length >= most && {
      incomplete: `Only ${most} jobs of a commit are read.`,
    }),
  };
}

import { z } from 'zod';
import { ok } from './responses';
import { pageOf, pageQuery, Routes } from './routes';

export const checkRoutes: Routes = {
  'GET /repos/{owner}/{repo}/commits/{ref}/check-runs': ({
    repository,
    query,
    params,
  }) => {
    const runs = repository.checkRuns.map((run, index) => ({
      id: index + 1,
      head_sha: params.ref,
      ...run,
    }));
    const { check_name: name, ...page } = pageQuery
      .extend({ check_name: z.string().optional() })
      .parse(query);
    const found = runs.filter(run => !name || run.name === name);
    return ok({ check_runs: pageOf(found, page) });
  },
  'GET /repos/{owner}/{repo}/actions/runs': ({ repository, query }) => {
    const page = pageQuery
      .extend({ head_sha: z.string().length(40) })
      .parse(query);
    return ok({ workflow_runs: pageOf(repository.workflowRuns, page) });
  },
  'GET /repos/{owner}/{repo}/commits/{ref}/status': ({ repository, query }) =>
    ok({ statuses: pageOf(repository.statuses, pageQuery.parse(query)) }),
};

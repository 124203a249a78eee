import { z } from 'zod';
import { Query } from '../types';
import { ok, refuse } from './responses';
import { pageOf, pageQuery, Routes } from './routes';

const alertQuery = pageQuery.extend({
  ref: z.string(),
  tool_name: z.string(),
  state: z.literal('open'),
}) satisfies z.ZodType<Query<'code-scanning/list-alerts-for-repo'>>;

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
    const runs = repository.workflowRuns.map(({ source: _, ...run }) => ({
      ...run,
      node_id: repository.runNodeId(run.id),
    }));
    return ok({ workflow_runs: pageOf(runs, page) });
  },
  'GET /repos/{owner}/{repo}/code-scanning/alerts': ({ repository, query }) => {
    const { ref, tool_name: name, ...page } = alertQuery.parse(query);
    const found = repository.alerts?.filter(
      alert =>
        alert.tool.name === name && alert.most_recent_instance.ref === ref,
    );
    return found
      ? ok(pageOf(found, page))
      : refuse(403, 'Resource not accessible by integration');
  },
  'GET /repos/{owner}/{repo}/commits/{ref}/status': ({ repository, query }) =>
    ok({ statuses: pageOf(repository.statuses, pageQuery.parse(query)) }),
};

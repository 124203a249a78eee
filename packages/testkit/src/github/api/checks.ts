import { ok } from './responses';
import { pageOf, pageQuery, Routes } from './routes';

export const checkRoutes: Routes = {
  'GET /repos/{owner}/{repo}/commits/{ref}/check-runs': ({
    repository,
    query,
  }) =>
    ok({ check_runs: pageOf(repository.checkRuns, pageQuery.parse(query)) }),
  'GET /repos/{owner}/{repo}/commits/{ref}/status': ({ repository, query }) =>
    ok({ statuses: pageOf(repository.statuses, pageQuery.parse(query)) }),
};

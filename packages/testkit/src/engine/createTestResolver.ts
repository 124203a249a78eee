import {
  DesiredStateObserver,
  PipelineAccess,
  ReportResolver,
  ReportResolverOptions,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { outboundTo } from './outbound';

/** The resolver of deployment reports, as in a backend without the git module. */
export function createTestResolver(
  access: PipelineAccess,
  options: Partial<ReportResolverOptions> = {},
): ReportResolver {
  const git = {
    access,
    histories: () => [],
    outboundFor: () => outboundTo(),
    timeoutMs: 10_000,
  };
  const reports = new ReportResolver({
    ...git,
    observer: new DesiredStateObserver(git),
    stageTouched: () => {},
    wake: () => {},
    logger: createMockStepContext({ config: {} }).logger,
    ...options,
  });
  access.readings = id => reports.commits.resultsFor(id);
  return reports;
}

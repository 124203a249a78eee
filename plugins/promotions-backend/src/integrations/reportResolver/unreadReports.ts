import { Stage } from '@promotions/backstage-plugin-promotions-common';
import {
  HistoryLookup,
  PipelineSnapshot,
  resolveRevision,
} from '@promotions/backstage-plugin-promotions-common/engine';

interface UnreadReport {
  lookup: HistoryLookup;
  isReplacedFailure: boolean;
}

/**
 * Lists the lookups that the pending events of the stages need, and those of the
 * stored failures that they are about to replace.
 */
export function unreadReports(
  snapshot: PipelineSnapshot,
  stages: Stage[],
): UnreadReport[] {
  const failures = snapshot.targets.filter(
    ({ phase, freight }) => phase === 'Failed' && freight === undefined,
  );
  const reports = [...failures, ...snapshot.events];
  return reports.flatMap((report, index) => {
    const { target, revision = '', phase } = report;
    const stage = stages.find(({ name }) => name === report.stage);
    const isReplacedFailure =
      phase === 'Failed' &&
      reports
        .slice(index + 1)
        .some(it => it.stage === report.stage && it.target === target);
    const resolved =
      stage && (index >= failures.length || isReplacedFailure)
        ? resolveRevision(snapshot, { stage, target }, revision)
        : undefined;
    return resolved?.kind === 'open'
      ? { lookup: resolved.lookup, isReplacedFailure }
      : [];
  });
}

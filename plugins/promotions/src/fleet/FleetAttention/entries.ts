import {
  InboxItem,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import {
  byUrgency,
  getTraits,
  isProblem,
  MatrixFinding,
  needsListing,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { DAY } from '../../model/time';
import { isRollback } from '../../promotion/ApprovalsPage/inbox';
import { StagesInState } from './useStagesInState';

/**
 * An older rollback is no longer listed, but the pause of automation that it
 * caused still is.
 */
const MAX_ROLLBACK_AGE_MS = DAY;

/** A line of the list: an approval, a stage's finding, or an invalid document. */
export type Entry =
  | { approval: InboxItem }
  | {
      row: MatrixRow;
      stage?: string;
      finding?: MatrixFinding;
      /** Whether the finding is a failure of the version that a rollback restored. */
      isAfterRollback?: boolean;
      /** The number of stages with the same outage. */
      stages?: number;
    };

/** Returns at most one finding per stage or shared system, and the approvals, most urgent first. */
export function entriesOf(
  stages: StagesInState['items'],
  approvals: InboxItem[],
): Entry[] {
  const ofStages = stages.flatMap(({ row, stage }) => {
    if (!stage) {
      return [];
    }
    const isMineToOverride = approvals.some(
      it =>
        it.pipeline.id === row.pipelineId &&
        it.stage === stage.name &&
        it.overridable?.length,
    );
    const finding = stage.findings.find(
      it =>
        needsListing(it) &&
        !isOldRollback(it) &&
        !(it.kind === 'needsOverride' && isMineToOverride),
    );
    if (!finding) {
      return [];
    }
    const { name, final, rolledBack } = stage;
    const { failure } = getTraits(finding);
    // A failed promotion concerns another version than the one that the
    // rollback restored.
    const isAfterRollback = Boolean(
      rolledBack && failure && failure !== 'promotion',
    );
    return [{ ...finding, row, stage: name, final, finding, isAfterRollback }];
  });
  const ofApprovals = approvals
    .filter(it => !isRollback(it))
    .map(approval => ({
      kind: 'needsApproval',
      tone: 'waiting',
      final: false,
      approval,
    }));
  const distinct = ofStages.flatMap(entry => {
    const alike = entry.system
      ? ofStages.filter(it => it.system === entry.system)
      : [entry];
    return alike[0] === entry ? { ...entry, stages: alike.length } : [];
  });
  const all = [...distinct, ...ofApprovals].sort(byUrgency);
  const problems = all.filter(isProblem);
  return [
    // Approvals of rollbacks come first, because the incident continues until
    // they are given.
    ...approvals.filter(isRollback).map(approval => ({ approval })),
    // A problem of a final stage affects customers, so it precedes a worse one elsewhere.
    ...problems.filter(it => it.final),
    ...problems.filter(it => !it.final),
    // An invalid document stops no stage, so it follows the stages' problems.
    ...stages.flatMap(({ row, stage }) => (stage ? [] : { row })),
    ...all.filter(it => !isProblem(it)),
  ];
}

function isOldRollback({ kind, since }: MatrixFinding): boolean {
  return (
    kind === 'rolledBack' &&
    since !== undefined &&
    Date.now() - Date.parse(since) > MAX_ROLLBACK_AGE_MS
  );
}

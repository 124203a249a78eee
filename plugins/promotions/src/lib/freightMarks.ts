import {
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { rolledBackIn } from './rollback';

/** Status of freight across stages, in pipeline order. */
export interface FreightMarks {
  runsIn: string[];
  verifiedIn: string[];
  /** Rejected for the whole pipeline. */
  rejected: boolean;
  /** Stages with a stage-specific rejection. */
  rejectedFor: string[];
  rolledBackIn: string[];
  clearedFor: string[];
  /** Stages in which it has approvals and no rejection. */
  approvedFor: Array<{ stage: string; by: string[] }>;
}

export function freightMarks(
  freight: FreightWithStatus,
  stages: Pick<BoardStage, 'name' | 'current'>[],
): FreightMarks {
  const { status } = freight;
  const names = (
    test: (stage: Pick<BoardStage, 'name' | 'current'>) => unknown,
  ) => stages.filter(test).map(stage => stage.name);
  return {
    runsIn: names(stage =>
      stage.current.some(current => current.freight === freight.id),
    ),
    verifiedIn: names(stage => status.verifiedIn[stage.name]),
    rejected: status.rejections.some(rejection => !rejection.stage),
    rejectedFor: names(stage =>
      status.rejections.some(rejection => rejection.stage === stage.name),
    ),
    rolledBackIn: rolledBackIn(freight),
    clearedFor: names(stage => status.clearedFor[stage.name]),
    approvedFor: stages.flatMap(({ name }) => approvedFor(freight, name)),
  };
}

function approvedFor(
  { status }: FreightWithStatus,
  stage: string,
): FreightMarks['approvedFor'] {
  const decisions = (status.approvals ?? []).filter(
    approval => approval.stage === stage && !approval.stale,
  );
  const approved =
    decisions.length > 0 &&
    decisions.every(({ decision }) => decision === 'approve');
  return approved
    ? [{ stage, by: [...new Set(decisions.map(({ by }) => by))] }]
    : [];
}

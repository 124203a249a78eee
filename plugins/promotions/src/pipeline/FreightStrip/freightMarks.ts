import {
  BoardStage,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { listMissingArtifacts } from '@promotions/backstage-plugin-promotions-common/pages';
import { layoutStages } from '../board/layers';
import { rolledBackIn } from '../../model/rollback';

/** Status of freight across stages, furthest stage first. */
export interface FreightMarks {
  runsIn: string[];
  verifiedIn: string[];
  /** Stages that it has passed, although nothing shows that it ran there. */
  passed?: string[];
  /** The furthest stage that it has been in, unless it still runs there or was rolled back. */
  reached?: string;
  /** Rejected for the whole pipeline. */
  rejected: boolean;
  /** Stages with a stage-specific rejection. */
  rejectedFor: string[];
  rolledBackIn: string[];
  /** Stages in which a rollback had no effect. */
  attemptedIn: string[];
  /** Stages that still run it while they are rolled back. */
  rollingBackIn?: string[];
  withdrawn?: 'withdrawn' | 'retracted' | 'missing';
  clearedFor: string[];
  /** Stages in which it has approvals and no rejection. */
  approvedFor: Array<{ stage: string; by: string[] }>;
}

export function freightMarks(
  freight: FreightWithStatus,
  stages: Pick<BoardStage, 'name' | 'serving' | 'upstreams' | 'controlFlow'>[],
): FreightMarks {
  const { status } = freight;
  const names = layoutStages(stages).columns.flat().reverse();
  // A control-flow stage runs nothing.
  const running = stages
    .filter(({ controlFlow }) => !controlFlow)
    .filter(({ serving }) => serving?.freight.includes(freight.id))
    .map(({ name }) => name);
  const runsIn = names.filter(name => running.includes(name));
  const keysOf = (byStage: object) =>
    names.filter(name => Object.hasOwn(byStage, name));
  const verifiedIn = keysOf(status.verifiedIn);
  const passed = verifiedIn.filter(name => status.verifiedIn[name].unproven);
  const rolledBack = rolledBackIn(freight, 'rolledBack').sort(
    (a, b) => names.indexOf(a) - names.indexOf(b),
  );
  const rollingBackIn = rolledBackIn(freight, 'rollingBack');
  const furthest = names.find(name =>
    [runsIn, verifiedIn, rolledBack].some(list => list.includes(name)),
  );
  return {
    runsIn,
    verifiedIn: verifiedIn.filter(name => !passed.includes(name)),
    ...(passed.length > 0 && { passed }),
    reached: [...runsIn, ...rolledBack].some(name => name === furthest)
      ? undefined
      : furthest,
    rejected: status.rejections.some(rejection => !rejection.stage),
    rejectedFor: names.filter(name =>
      status.rejections.some(({ stage }) => stage === name),
    ),
    rolledBackIn: rolledBack,
    attemptedIn: rolledBackIn(freight, 'attempted'),
    ...(rollingBackIn.length > 0 && { rollingBackIn }),
    ...(listMissingArtifacts(freight).length > 0 && { withdrawn: 'missing' }),
    ...(freight.withdrawn && {
      withdrawn: freight.withdrawn.retractedBy ? 'retracted' : 'withdrawn',
    }),
    clearedFor: keysOf(status.clearedFor),
    approvedFor: names.flatMap(name => approvedFor(freight, name)),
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

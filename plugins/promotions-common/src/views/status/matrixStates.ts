import type { MatrixQuery, MatrixRow, MatrixStage } from '../../api';
import { FAR_BEHIND_VERSIONS } from '../../api/schemas/matrix';
import { FindingKind } from '../../model';

/** A value of the matrix's state filter. */
export type MatrixState = NonNullable<MatrixQuery['state']>[number];

/** Returns the number of versions by which a stage lags the first stage. */
export function behindOf({
  current,
  serving,
}: Pick<MatrixStage, 'current' | 'serving'>): number {
  return serving?.behind ?? Math.max(0, ...current.map(({ behind }) => behind));
}

export type MatrixFinding = MatrixStage['findings'][number];

/**
 * Whether the fleet lists a finding under "Needs attention". Paused automation is included
 * because it is easily forgotten. Approvals are excluded because they appear in the inbox.
 */
export function needsListing({
  kind,
  needs,
}: Pick<MatrixFinding, 'kind' | 'needs'>): boolean {
  return kind === 'paused' || (needs !== 'nobody' && needs !== 'approvers');
}

/** Returns the values of the state filter that match a stage. */
export function matrixStatesOf(
  stage: Pick<
    MatrixStage,
    | 'state'
    | 'findings'
    | 'unhealthy'
    | 'rolledBack'
    | 'current'
    | 'serving'
    | 'waiting'
    | 'freeze'
  >,
): MatrixState[] {
  const behind = behindOf(stage);
  const has = (kind: FindingKind) =>
    stage.findings.some(it => it.kind === kind);
  const states: Array<MatrixState | false> = [
    stage.state,
    has('abortedPartway') && 'abortedPartway',
    (has('stalled') || has('rollbackStalled')) && 'stalled',
    stage.findings.some(needsListing) && 'needsAttention',
    stage.unhealthy === true && 'unhealthy',
    stage.rolledBack === true && 'rolledBack',
    stage.waiting.length > 0 && 'waiting',
    stage.freeze !== undefined && 'frozen',
    behind > 0 && 'behind',
    behind >= FAR_BEHIND_VERSIONS && 'farBehind',
  ];
  return states.filter(state => state !== false);
}

/** Returns the values of the state filter that match a pipeline as a whole. */
export function pipelineStatesOf({
  broken,
}: Pick<MatrixRow, 'broken'>): MatrixState[] {
  return broken ? ['invalidDocument'] : [];
}

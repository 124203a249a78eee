import type { MatrixQuery, MatrixRow, MatrixStage } from '../../api';
import { FAR_BEHIND_VERSIONS } from '../../api/schemas/matrix';

/** A value of the matrix's state filter. */
export type MatrixState = NonNullable<MatrixQuery['state']>[number];

/** Returns the number of versions by which a stage lags the first stage. */
export function behindOf({
  current,
  actual,
}: Pick<MatrixStage, 'current' | 'actual'>): number {
  return actual?.behind ?? Math.max(0, ...current.map(({ behind }) => behind));
}

/** Returns the values of the state filter that match a stage. */
export function matrixStatesOf(
  stage: Pick<
    MatrixStage,
    | 'state'
    | 'situation'
    | 'unhealthy'
    | 'rolledBack'
    | 'current'
    | 'actual'
    | 'waiting'
    | 'freeze'
  >,
): MatrixState[] {
  const behind = behindOf(stage);
  const states: Array<MatrixState | false> = [
    stage.state,
    stage.situation === 'abortedPartway' && 'abortedPartway',
    ['stalled', 'rollbackStalled'].includes(stage.situation ?? '') && 'stalled',
    (stage.unhealthy || stage.situation === 'unhealthyRollout') && 'unhealthy',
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

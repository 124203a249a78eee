import { Promotion } from '../../model';

/** Whether a promotion has changed its stage, or has ended and may have. */
export function hasLanded({
  phase,
  unchanged,
  desiredState,
  landing,
}: Promotion): boolean {
  return phase === 'Running'
    ? landing?.state === 'landed'
    : (phase === 'Succeeded' && !unchanged) || desiredState !== undefined;
}

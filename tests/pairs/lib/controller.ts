/* What a simulated controller shows of its work. It shows no more than Argo CD. */
import { TargetPhase } from '@promotions/backstage-plugin-promotions-common';

/** An entry of the controller's history. A failed attempt adds none. */
export interface Sync {
  at: string;
  /** The commit that was deployed before. Absent for the first sync. */
  from?: string;
  to: string;
  /** Absent if the controller does not state it. */
  changedResources?: boolean;
}

/** The controller's last attempt to apply a commit. */
export interface Attempt {
  commit: string;
  version: string;
  phase: 'Running' | 'Failed' | 'Succeeded';
}

export interface Deployment extends Omit<Attempt, 'phase'> {
  phase: TargetPhase;
  /** Set if the phase is `Failed` although the commit was applied. */
  applied?: boolean;
}

/** The phase of an applied commit, by the status of its health. */
const PHASES: Record<string, TargetPhase> = {
  True: 'Succeeded',
  False: 'Failed',
  Unknown: 'Started',
};

/** Like Argo CD's, the phase of an applied commit follows its health. */
export function readDeployment(attempt: Attempt, health = 'True'): Deployment {
  if (attempt.phase !== 'Succeeded') {
    const phase = attempt.phase === 'Running' ? 'Started' : 'Failed';
    return { ...attempt, phase };
  }
  const phase = PHASES[health];
  return { ...attempt, phase, applied: phase === 'Failed' || undefined };
}

import { PipelineSnapshot, StageRun, TaskPhase } from '../../model';
import { hasPassed } from './phase';
import { declaredTasks } from './run';
import { isUnfinished } from './tasks';

/** Whether an action on a run is possible now. */
export type Possible =
  | { possible: true; reason?: undefined }
  | {
      possible: false;
      /** Why not, and what to do instead. */
      reason: string;
    };

const YES: Possible = { possible: true };

function no(reason: string): Possible {
  return { possible: false, reason };
}

/** Phase names for use in messages. */
const NAMES: Record<TaskPhase, string> = {
  verification: 'verification',
  promotionTasks: 'promotion tasks',
};

/**
 * Returns whether a phase and the ones after it can be rerun. The freight must
 * be current in the stage, and no task may be running.
 */
export function canRerun(options: {
  snapshot: Pick<PipelineSnapshot, 'pipeline' | 'current' | 'tasks'>;
  run: StageRun;
  phase: TaskPhase;
}): Possible {
  const { snapshot, run, phase } = options;
  const stage = snapshot.pipeline.stages.find(({ name }) => name === run.stage);
  if (!stage) {
    return no(`Stage ${run.stage} no longer exists.`);
  }
  const isCurrent = snapshot.current.some(
    entry =>
      entry.stage === run.stage &&
      entry.freight === run.freight &&
      entry.since === run.startedAt,
  );
  if (!isCurrent || run.state === 'Superseded') {
    return no(
      `The version is no longer current in ${run.stage}. Promote it again instead.`,
    );
  }
  if (!hasPassed(run.deploy)) {
    return no(
      run.state === 'Failed'
        ? 'The deployment failed, so there is nothing to verify. Fix the deployment, or promote the version again.'
        : 'The version is still being deployed. Tasks start afterwards.',
    );
  }
  if (run.state === 'Progressing' || hasUnfinished(snapshot, run)) {
    return no(
      'Tasks are still running. Wait for them to finish, or abort them.',
    );
  }
  if (phase === 'promotionTasks' && !hasPassed(run.verification)) {
    return no('Verification has not succeeded. Rerun it instead.');
  }
  if (declaredTasks(stage, phase).length === 0 && hasPassed(run[phase])) {
    return no(`${run.stage} has no ${NAMES[phase]}.`);
  }
  return YES;
}

/**
 * Resets a phase and the ones after it. The next pass creates their tasks from
 * the document at that time. The freight stays verified.
 */
export function rerunOf(run: StageRun, phase: TaskPhase, now: Date): StageRun {
  const {
    finishedAt,
    abortedBy: _aborted,
    lastFailedAt: _failed,
    redeployment,
    ...rest
  } = run;
  const lastFailedAt = verificationFailedAt(run);
  const firstSucceededAt =
    run.firstSucceededAt ??
    (run.state === 'Succeeded' ? finishedAt : undefined);
  const next: StageRun = {
    ...rest,
    ...(firstSucceededAt && { firstSucceededAt }),
    ...(lastFailedAt && { lastFailedAt }),
    // Keep `redeployment` until the run has succeeded. After that, this is a plain rerun.
    ...(redeployment && run.state !== 'Succeeded' && { redeployment }),
    state: 'Progressing',
    round: run.round + 1,
    promotionTasks: 'Pending',
    message: `Rerunning ${NAMES[phase]}.`,
  };
  return phase === 'verification'
    ? {
        ...next,
        verification: 'Pending',
        verifyingSince: now.toISOString(),
      }
    : next;
}

/** When the run's last completed verification failed. An aborted one does not count. */
export function verificationFailedAt(run: StageRun): string | undefined {
  if (run.verification === 'Failed' && run.abortedBy === undefined) {
    return run.finishedAt ?? run.startedAt;
  }
  return hasPassed(run.verification) ? undefined : run.lastFailedAt;
}

/** Returns whether the run can be aborted, which requires unfinished tasks. */
export function canAbort(options: {
  snapshot: Pick<PipelineSnapshot, 'tasks'>;
  run: StageRun;
}): Possible {
  const { snapshot, run } = options;
  if (run.state !== 'Progressing') {
    return no(`The stage run has already ended as ${run.state}.`);
  }
  return hasUnfinished(snapshot, run)
    ? YES
    : no(
        'The version is still being deployed, so there are no tasks to abort.',
      );
}

function hasUnfinished(
  { tasks }: Pick<PipelineSnapshot, 'tasks'>,
  run: StageRun,
): boolean {
  return tasks.some(task => task.runId === run.id && isUnfinished(task));
}

import { NotFoundError } from '@backstage/errors';
import {
  PipelineName,
  PipelineSummary,
  StageRun,
  StageRunDetails,
  TaskDetails,
  TaskPhase,
} from '@promotions/backstage-plugin-promotions-common';
import {
  canAbort,
  canRerun,
  TASK_PHASES,
  withoutSealedOutput,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { readSnapshotIfDeclared } from '../changePipeline';
import { PipelineAccess } from '../PipelineAccess';
import { EngineSnapshot } from '../administration/rules';

/**
 * Returns a run with the tasks of all its rounds. `permissions` lists the
 * actions that are possible now, regardless of the caller.
 *
 * @throws NotFoundError
 */
export async function getRun(
  access: PipelineAccess,
  runId: string,
): Promise<StageRunDetails> {
  const { run, tasks, pipelineId } = await findRun(access, runId);
  const pipeline = await access.store.getPipeline(pipelineId);
  if (!pipeline) {
    throw runNotFound(runId);
  }
  return {
    ...run,
    tasks,
    pipeline: pipelineName(pipeline),
    permissions: await possibleActions(access, pipeline, run),
  };
}

/** @throws NotFoundError */
export async function getTask(
  access: PipelineAccess,
  taskId: string,
): Promise<TaskDetails> {
  const found = await access.store.getTask(taskId);
  const pipeline = found && (await access.store.getPipeline(found.pipelineId));
  if (!found || !pipeline) {
    throw new NotFoundError(`Task ${taskId} not found.`);
  }
  return {
    ...found.task,
    steps: found.steps.map(withoutSealedOutput),
    pipeline: pipelineName(pipeline),
  };
}

async function possibleActions(
  access: PipelineAccess,
  pipeline: PipelineSummary,
  run: StageRun,
): Promise<StageRunDetails['permissions']> {
  const snapshot = await readSnapshotIfDeclared(access, pipeline.id, {
    partial: true,
  });
  if (!snapshot) {
    return { rerun: [], abort: false };
  }
  const latest = snapshot.runs.find(({ id }) => id === run.id) ?? run;
  return {
    rerun: rerunnablePhases(snapshot, latest),
    abort: canAbort({ snapshot, run: latest }).possible,
  };
}

/** Returns the phases that can be rerun now, regardless of the caller. */
export function rerunnablePhases(
  snapshot: EngineSnapshot,
  run: StageRun,
): TaskPhase[] {
  return snapshot.summary.state === 'Archived'
    ? []
    : TASK_PHASES.filter(phase => canRerun({ snapshot, run, phase }).possible);
}

/** @throws NotFoundError */
export async function findRun({ store }: PipelineAccess, runId: string) {
  const found = await store.getRun(runId);
  if (!found) {
    throw runNotFound(runId);
  }
  return found;
}

/**
 * Returns the fields that identify a pipeline in the details of a promotion,
 * run or task.
 */
export function pipelineName(pipeline: PipelineSummary): PipelineName {
  const { id, entityRef, name, title } = pipeline;
  return { id, entityRef, name, title };
}

function runNotFound(runId: string): Error {
  return new NotFoundError(`Stage run ${runId} not found.`);
}

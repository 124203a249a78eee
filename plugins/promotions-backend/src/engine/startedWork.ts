import {
  currentFacts,
  PipelineSnapshot,
  plannedWork,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { PipelineChanges, WorkRef } from '../database/Store';
import { withoutStatus } from './lookup';
import { inputsOwner } from './work/facts';

/**
 * Returns what has to be stored with the promotions and tasks that a change
 * starts: their inputs, and the approved plan if it is newer than the request.
 * Both come from the snapshot that the decision was made on.
 */
export function startedWork(
  snapshot: PipelineSnapshot,
  { promotions = [], tasks = [] }: PipelineChanges,
): Pick<PipelineChanges, 'pinnedInputs' | 'replanned'> {
  const stageOf = (name: string) =>
    snapshot.pipeline.stages.filter(stage => stage.name === name);
  const pin = (work: WorkRef, stageName: string, ids: string[]) =>
    stageOf(stageName).map(stage => {
      const members = snapshot.freight.filter(({ id }) => ids.includes(id));
      const facts = currentFacts(snapshot, stage, members);
      const freight = snapshot.freight
        .filter(item => facts.freight.includes(item))
        .map(withoutStatus);
      return { work, facts: { ...facts, freight } };
    });
  const pinnedInputs = [
    ...promotions.flatMap(({ before, after }) =>
      after?.phase === 'Running' && before?.phase !== 'Running'
        ? pin({ kind: 'promotion', id: after.id }, after.stage, after.freight)
        : [],
    ),
    ...tasks.flatMap(({ before, after: task }) => {
      const owner = task && !before && inputsOwner({ task });
      return task && owner && owner.kind === 'task'
        ? pin(owner, task.stage, [task.freight])
        : [];
    }),
  ];
  const replanned = promotions.flatMap(({ before, after }) =>
    before && after && before.planDigest !== after.planDigest
      ? stageOf(after.stage).map(stage => ({
          id: after.id,
          ...plannedWork(stage),
        }))
      : [],
  );
  return {
    ...(pinnedInputs.length > 0 && { pinnedInputs }),
    ...(replanned.length > 0 && { replanned }),
  };
}

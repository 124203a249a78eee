import {
  currentFacts,
  holdsExactly,
  PipelineSnapshot,
  replacedIn,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { plannedWork, replacedFreight } from '../planner/pass/promotions';
import { PipelineChanges, WorkRef } from '../database/Store';
import { withoutStatus } from './lookup';
import { inputsOwner } from './work/facts';

/**
 * Returns what has to be stored with the promotions and tasks that a change
 * starts: their inputs, the freight that they replace, and the plan if it is
 * newer than the request. All come from the snapshot that the decision
 * was made on.
 */
export function startedWork(
  snapshot: PipelineSnapshot,
  changes: PipelineChanges,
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
  const started = startedPromotions(changes);
  const pinnedInputs = [
    // A rollback that runs an earlier plan gets its inputs when it is created.
    ...(changes.appended?.promotions ?? []).flatMap(({ promotion, facts }) =>
      facts
        ? {
            work: { kind: 'promotion' as const, id: promotion.id },
            facts: { ...facts, freight: facts.freight.map(withoutStatus) },
          }
        : [],
    ),
    ...started
      .filter(({ after }) => after.rollback?.planOf === undefined)
      .flatMap(({ after }) =>
        pin({ kind: 'promotion', id: after.id }, after.stage, after.freight),
      ),
    ...(changes.tasks ?? []).flatMap(({ before, after: task }) => {
      const owner = task && !before && inputsOwner({ task });
      return task && owner && owner.kind === 'task'
        ? pin(owner, task.stage, [task.freight])
        : [];
    }),
  ];
  const confirmed = (changes.promotions ?? []).flatMap(({ before, after }) =>
    after?.phase === 'Pending' && before?.planDigest !== after.planDigest
      ? { before, after }
      : [],
  );
  const replanned = [...started, ...confirmed].flatMap(({ before, after }) => {
    const replaces = replacedFreight(
      snapshot.current,
      after.stage,
      snapshot.freight.filter(({ id }) => after.freight.includes(id)),
    );
    const held = replacedIn(snapshot, after.stage, after.freight);
    const actual = holdsExactly(held, replaces) ? undefined : held;
    const versions = { id: after.id, replaces, actual };
    if (!before) {
      return [versions];
    }
    return stageOf(after.stage).map(stage => ({
      ...versions,
      ...(before.planDigest !== after.planDigest && {
        work: plannedWork(stage),
      }),
      ...(before.retryStart?.continuesAt &&
        !after.retryStart?.continuesAt && { restarts: true }),
    }));
  });
  return {
    ...(pinnedInputs.length > 0 && { pinnedInputs }),
    ...(replanned.length > 0 && { replanned }),
  };
}

export function startedPromotions({ promotions = [] }: PipelineChanges) {
  return promotions.flatMap(({ before, after }) =>
    after?.phase === 'Running' && before?.phase !== 'Running'
      ? { before, after }
      : [],
  );
}

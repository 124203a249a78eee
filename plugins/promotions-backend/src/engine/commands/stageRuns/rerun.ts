import { ConflictError } from '@backstage/errors';
import {
  RerunRequest,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  canRerun,
  decideTogether,
  TimelineData,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  authorizeTasks,
  planTasks,
} from '../../../planner/pass/taskAuthorization';
import { rerunRun } from '../../../planner/pass/reruns';
import { waitingFor } from '../../../planner/pass/requests';
import { clearanceOf } from '../../../database/changeLog/writes';
import { NO_ENVIRONMENTS } from '../../../outbound/environments/Environments';
import { stagesOf } from '../../../outbound/createOutbounds';
import { Actor } from '../../callers';
import { assertActive, findPermittedStage } from '../../lookup';
import { writesToEnvironment } from '../../work/knownWrites';
import { assertPossible, changeRun } from './changeRun';
import { PipelineAccess } from '../../PipelineAccess';
import { EngineSnapshot } from '../../administration/rules';

/**
 * Reruns a phase of a run and all later phases. If the freight could be
 * promoted to the stage now, this authorizes the tasks of the current document.
 *
 * @throws ConflictError if the run is not current, its tasks are running, or a
 * task of the phase is read-only and certain to write
 */
export async function rerun(
  access: PipelineAccess,
  runId: string,
  { phase = 'verification' }: RerunRequest,
  actor: Actor,
): Promise<StageRun> {
  const environments =
    (await access.environments?.current()) ?? NO_ENVIRONMENTS;
  return changeRun(access, runId, (before, run, now) => {
    assertActive(before);
    assertPossible(canRerun({ snapshot: before, run, phase }));
    const stage = findPermittedStage(before, run.stage, actor);
    const members = membersOf(before, run);
    const decision = decideTogether({
      snapshot: before,
      stage,
      members,
      now,
      requestedBy: actor.ref,
    });
    const isEligible = decision.verdict === 'Eligible';
    const snapshot = isEligible
      ? authorizeTasks(before, stage, members)
      : before;
    const changes = rerunRun({ snapshot, run, phase, actor: actor.ref, now });
    const [newRun] = changes.runs;
    const { pipeline } = stagesOf(snapshot);
    const refused = planTasks({
      snapshot,
      stage,
      run: newRun,
      phase,
      now,
    }).find(
      ({ plan, readOnly }) =>
        readOnly &&
        writesToEnvironment(environments, plan.stage, pipeline, uses =>
          access.registry.steps.get(uses),
        ),
    );
    if (refused) {
      const { id, name = id } = refused.definition;
      throw new ConflictError(
        `The task ${name} writes to the environment ${
          stage.environment
        }, so it cannot run until the stage's requirements are met. ${waitingFor(
          decision,
        )}`,
      );
    }
    // The change log names who allowed the writes of the tasks.
    const added: Partial<TimelineData['run.rerun']> = {
      allowedBy: clearanceOf(decision),
    };
    const timeline = changes.timeline.map(entry =>
      isEligible && stage.environment !== undefined
        ? { ...entry, data: { ...entry.data, ...added } }
        : entry,
    );
    return { ...changes, timeline, snapshot };
  });
}

/** Returns the run's freight, and the freight that was promoted with it. */
function membersOf({ freight, current }: EngineSnapshot, run: StageRun) {
  return freight.filter(
    ({ id }) =>
      id === run.freight ||
      (run.promotionId !== undefined &&
        current.some(
          entry =>
            entry.freight === id && entry.promotionId === run.promotionId,
        )),
  );
}

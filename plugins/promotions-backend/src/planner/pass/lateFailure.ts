import {
  hasPassed,
  compareInstants,
  PendingEvent,
  reportAbout,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { noChanges, PassChanges } from './changes';
import { PassContext } from './context';
import { acceptDeployment } from './deployments/accept';
import { planStageRuns } from './stageRuns';

/**
 * Fails the run that a failure would have failed if no newer report had
 * overtaken it. Otherwise, a deployment that the controller has undone would be
 * awaited forever. The target keeps its newer state.
 */
export function planLateFailure(
  context: PassContext,
  event: PendingEvent,
  freight: string,
): PassChanges {
  const { snapshot } = context;
  const { stage, sender, receivedAt } = event;
  const run = snapshot.runs.find(
    it =>
      it.stage === stage &&
      it.freight === freight &&
      it.state === 'Progressing' &&
      !hasPassed(it.deploy),
  );
  const promotion = snapshot.promotions.find(it => it.id === run?.promotionId);
  const known = snapshot.targets.find(
    it => it.stage === stage && it.target === event.target,
  );
  if (
    !run ||
    // The failure belongs to an earlier attempt.
    compareInstants(event.at, promotion?.startedAt ?? run.startedAt) < 0 ||
    (known && reportAbout(known, freight))
  ) {
    return noChanges();
  }
  const others = snapshot.targets.filter(it => it !== known);
  const { target } = acceptDeployment({
    snapshot: { ...snapshot, targets: others },
    event,
    sender,
    now: new Date(receivedAt),
  });
  const targets = target ? [...others, target] : others;
  const planned = planStageRuns({
    ...context,
    snapshot: { ...snapshot, targets },
  });
  const runs = planned.runs.filter(
    it => it.stage === stage && it.deploy === 'Failed',
  );
  const timeline = planned.timeline.filter(
    it =>
      it.kind === 'stage.failed' && runs.some(({ id }) => id === it.data?.run),
  );
  return { ...noChanges(), runs, timeline };
}

import { originName, versionIn } from '../../freight';
import { namesOfChange } from '../../freight/name';
import { currentSets, toldMembers } from '../../freight/together';
import { Condition, Hold, isControlFlow } from '../../model';
import { own } from '../../support/own';
import { noChanges, PassChanges } from '../changes';
import { PassContext, policyActor } from '../context';
import { newPromotion } from '../promotions';
import { lossOf } from './health';
import { outcome, rolledBack } from './outcome';
import { endOutdated } from './endOutdated';
import { Stay } from './Stay';
import { WayBack, wayBack } from './wayBack';

/**
 * Takes freight that failed in a stage, or lost its health there, back to what
 * was verified there last, where a policy says so: once for each stay of the
 * freight. It holds the stage, so that no policy promotes the same freight
 * again. What came of it is told by the condition `RolledBack`.
 *
 * @internal
 */
export function planRollback(context: PassContext): PassChanges {
  const changes = noChanges();
  const { snapshot } = context;
  for (const stage of snapshot.pipeline.stages.filter(s => !isControlFlow(s))) {
    const policy = own(snapshot.autoRollback, stage.name);
    const by = policyActor(policy?.policy);
    const name = policy?.policy;
    for (const set of currentSets(snapshot.current, stage)) {
      const stays = set.map(
        (entry): Stay => ({ context, stage, entry, policy: name, by, changes }),
      );
      stays.forEach(endOutdated);
      if (policy?.enabled) {
        planStays(stays);
      }
    }
  }
  return changes;
}

/** What came together goes back together, whichever of it is bad. */
function planStays(stays: Stay[]) {
  const [stay] = stays;
  const { context, stage } = stay;
  const told = rolledBack(stay);
  const loss = stays
    .map(({ entry }) => lossOf(context.snapshot, stage, entry))
    .find(Boolean);
  if (!loss || told?.status === 'True' || promotionRuns(stay)) {
    return;
  }
  const back = wayBack(...stays);
  if ('why' in back) {
    tellOnce(stays, told, loss, back.why);
  } else {
    rollBack(stays, { ...back, loss });
  }
}

function rollBack(stays: Stay[], back: WayBack & { loss: string }) {
  const [{ context, stage, entry, policy, by, changes }] = stays;
  const { snapshot, now } = context;
  const { members, decision, loss } = back;
  const [freight, ...others] = members;
  const at = now.toISOString();
  const [bad, good] = namesOfChange(
    snapshot,
    stays.map(stay => stay.entry.freight),
    members.map(({ id }) => id),
  );
  const reason = `${others.length > 0 ? 'The set of ' : ''}${bad} ${loss}`;
  const created = newPromotion({
    id: context.newId(),
    pipelineId: snapshot.pipelineId,
    stage,
    freight,
    with: others,
    current: snapshot.current,
    decision,
    trigger: 'policy',
    requestedBy: by,
    reason,
    rollbackOf: entry.freight,
    now,
  });
  const message = `${stage.name} is rolled back from ${bad} to ${good}. ${reason}`;
  changes.promotionsCreated.push(created);
  changes.timeline.push({
    at,
    actor: by,
    stage: stage.name,
    kind: 'promotion.created',
    freight: freight.id,
    promotionId: created.promotion.id,
    message,
    data: { policy, rollbackOf: entry.freight, decision },
  });
  stays.forEach(stay => holdBack(stay, message));
}

function holdBack(stay: Stay, message: string) {
  const { context, stage, entry, by, changes } = stay;
  const at = context.now.toISOString();
  const hold: Hold = {
    stage: stage.name,
    origin: entry.origin,
    by,
    at,
    reason: message,
  };
  changes.holdsSet.push(hold);
  changes.conditions.push(outcome(stay, 'True', 'Promoted', message));
  changes.timeline.push({
    at,
    actor: by,
    stage: stage.name,
    kind: 'hold.set',
    freight: entry.freight,
    message: `There is a hold on ${
      stage.name
    }: policies do not promote versions of ${originName(
      entry.origin,
    )} there until it is lifted.`,
    data: { ...hold },
  });
}

/** Told once for each stay, and tried again by each pass. */
function tellOnce(
  stays: Stay[],
  told: Condition | undefined,
  loss: string,
  why: string,
) {
  if (told) {
    return;
  }
  const [stay] = stays;
  const { context, stage, entry, policy, by, changes } = stay;
  const version = versionIn(context.snapshot, entry.freight);
  const message = `${version} ${loss} It is not rolled back: ${why}`;
  changes.conditions.push(outcome(stay, 'False', 'NotPossible', message));
  changes.timeline.push({
    at: context.now.toISOString(),
    kind: 'rollback.refused',
    actor: by,
    stage: stage.name,
    freight: entry.freight,
    message,
    data: { policy, ...toldMembers(stays.map(each => each.entry)) },
  });
}

/** A promotion that runs changes what the stage runs, for better or worse. */
function promotionRuns({ context, stage }: Stay): boolean {
  return context.snapshot.promotions.some(
    ({ stage: of, phase }) => of === stage.name && phase === 'Running',
  );
}

import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  ActionKind,
  needsAttention,
  wayBack,
  whyNameVersion,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { ADA } from '@promotions/testkit/engine';
import { StageCause } from '../causes';
import { World } from '../World';
import { Requester } from './Outcomes';
import { Team } from './Team';

type Action = Finding['actions'][number] & { by: Requester };
type Perform = (team: Team, world: World, action: Action) => Promise<unknown>;

export async function endCause(team: Team, world: World, cause: StageCause) {
  const { causes } = world.truth;
  causes.inStage = causes.inStage.filter(it => it !== cause);
  causes.isSettingLast &&= cause !== 'badSetting';
  await team.probe();
}

export async function merge(team: Team, world: World) {
  for (const { id } of world.promotions('Running')) {
    world.truth.work[id].isMerged = true;
  }
  await team.settle();
}

/** Aborts the running promotion, or withdraws the first request. */
export async function abort(team: Team, world: World) {
  const [promotion] = [
    ...world.promotions('Running'),
    ...world.promotions('Pending'),
  ];
  if (promotion) {
    const { version } = world.truth.git!;
    if (version !== world.versionOf(promotion)) {
      team.outcomes.calledOff.add(promotion.id);
    }
    await world.abort(promotion.id);
    await team.settle();
  }
}

export async function resume(team: Team, world: World) {
  const hold = { stage: world.stage, origin: 'app' };
  if (team.backend.snapshot.holds.some(it => it.stage === world.stage)) {
    await world.write(({ engine, id }) => engine.liftHold(id, hold, ADA));
    await team.settle();
  }
}

/** Runs `rollback` without a version. */
export async function rollBack(team: Team, world: World) {
  const stage = await team.read(world);
  const decision = wayBack(stage);
  if (decision && !whyNameVersion(stage)) {
    const version = world.versionOf(decision);
    await team.request(world, version, 'responder', { rollback: true });
  }
}

const promote: Perform = (team, world, action) =>
  team.request(world, world.versionOf(action), action.by);

const wait: Perform = team => team.wait(6);

/** An action that is missing here is a task, and changes nothing by itself. */
export const ACTIONS: Partial<Record<ActionKind, Perform>> = {
  rollBack: (team, world, action) =>
    team.request(world, world.versionOf(action), action.by, { rollback: true }),
  keep: promote,
  restore: promote,
  redeploy: promote,
  promote,
  promoteAgain: promote,
  retry: (team, world, { promotionId, by }) =>
    team.outcomes.as(by, () =>
      world.write(({ engine }) =>
        engine.retryPromotion(promotionId!, world.urgent, ADA),
      ),
    ),
  verifyAgain: (_, world, { runId }) =>
    world.write(({ engine }) =>
      engine.rerun(runId!, { phase: 'verification' }, ADA),
    ),
  abort,
  endRunning: abort,
  awaitRunning: abort,
  reconsiderRollback: abort,
  merge,
  awaitRollback: wait,
  wait,
  resume,
  releaseFixAndResume: async (team, world) => {
    await team.build('fixed');
    await resume(team, world);
  },
  revertCommit: (team, world) => endCause(team, world, 'badSetting'),
  watch: wait,
  watchRollout: wait,
};

/**
 * Reads the first action of a stage, and returns how to perform it.
 *
 * @param by - `person` if it is performed late: the product cannot take it back
 */
export async function readAdvice(
  team: Team,
  world: World,
  by: Requester = 'advice',
) {
  const [first] = (await team.read(world)).findings!;
  const action = needsAttention(first) ? first.actions.at(0) : undefined;
  const perform = action && ACTIONS[action.kind as ActionKind];
  return async () => {
    await team.unlessRefused(async () =>
      perform?.(team, world, { ...action!, by }),
    );
    await team.settle();
  };
}

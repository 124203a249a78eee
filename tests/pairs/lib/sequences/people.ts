import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  ActionKind,
  needsAttention,
  wayBack,
  whyNameVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ADA } from '@promotions/testkit/engine';
import { isCommitted, StageCause } from '../causes';
import { listCulprits } from '../git';
import { World } from '../World';
import { Requester } from './Outcomes';
import { Team } from './Team';

type Action = Finding['actions'][number] & { by: Requester };
type Perform = (team: Team, world: World, action: Action) => Promise<unknown>;

/** Lists the causes in a stage that a person can still remedy. */
export function findStageCauses({ truth }: World): StageCause[] {
  const culprits = listCulprits(truth.commits);
  return truth.causes.inStage.filter(
    cause => !isCommitted(cause) || culprits.some(it => it.breaks === cause),
  );
}

/** Applies the remedy of a cause. A revert helps only once it is deployed. */
export async function endCause(team: Team, world: World, cause: StageCause) {
  const { causes, commits } = world.truth;
  if (isCommitted(cause)) {
    listCulprits(commits)
      .filter(it => it.breaks === cause)
      .forEach(it => world.revert(it.hash));
    await team.settle();
  } else {
    causes.inStage = causes.inStage.filter(it => it !== cause);
    await team.probe();
  }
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
  investigate: async (team, world) => {
    const cause = findStageCauses(world).at(0);
    if (cause) {
      await endCause(team, world, cause);
    }
  },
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

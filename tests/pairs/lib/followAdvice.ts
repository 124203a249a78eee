import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  ActionKind,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ADA } from '@promotions/testkit/engine';
import { MINUTE, STAGE } from './Backend';
import { Fault, Obstacle } from './truth';
import { World } from './World';

type Action = Finding['actions'][number];
type Perform = (world: World, action: Action) => Promise<unknown>;

const fix =
  (...causes: Array<Fault | Obstacle>): Perform =>
  async ({ truth: { faults, obstacles } }) => {
    causes.forEach(cause => delete faults[cause as Fault]);
    Object.keys(obstacles)
      .filter(version => causes.includes(obstacles[version]))
      .forEach(version => delete obstacles[version]);
  };

const inOrder =
  (...all: Perform[]): Perform =>
  async (world, action) => {
    for (const perform of all) {
      await perform(world, action);
    }
  };

/** "Read the log and fix the problem." */
const fixRelease = fix(
  'failsBeforePush',
  'failsAfterPush',
  'slowStepAfterPush',
  'failsToSync',
  'verification',
  'promotionTasks',
);
const fixService = fix('degraded', 'notReady', 'noResponse');
const unblock = fix('slowStep', 'noSync');

const promote: Perform = (world, action) =>
  world.promote(world.versionOf(action));

const rollBack: Perform = (world, action) =>
  world.promote(world.versionOf(action), { rollback: true });

const resume: Perform = async world => {
  delete world.truth.problems.pause;
  await world.write(({ engine, id }) =>
    engine.liftHold(id, { stage: STAGE, origin: 'app' }, ADA),
  );
};

const rerun =
  (phase: 'verification' | 'promotionTasks'): Perform =>
  (world, { runId }) =>
    world.write(({ engine }) => engine.rerun(runId!, { phase }, ADA));

async function decisionFor({ backend }: World, { freight }: Action) {
  const request = { stage: STAGE, freight: freight[0], dryRun: true };
  return (await backend.engine.createPromotion(backend.id, request, ADA))
    .decision;
}

/** Performs each advised action literally, as a user would. */
const ACTIONS: Partial<Record<ActionKind, Perform>> = {
  rollBack,
  chooseVersion: rollBack,
  awaitRollback: world => world.wait(6),
  keep: promote,
  restore: promote,
  redeploy: promote,
  promote,
  removeOverride: promote,
  promoteAgain: inOrder(fixRelease, promote),
  verifyAgain: inOrder(fixRelease, rerun('verification')),
  rerunTasks: inOrder(fixRelease, rerun('promotionTasks')),
  retry: inOrder(fixRelease, async (world, action) => {
    const { decision } = await world.write(({ engine }) =>
      engine.retryPromotion(action.promotionId!, world.urgent, ADA),
    );
    await world.approve(decision);
  }),
  abort: (world, { promotionId }) => world.abort(promotionId!),
  reconsiderRollback: (world, { promotionId }) => world.abort(promotionId!),
  awaitRunning: (world, { promotionId }) => world.abort(promotionId!),
  endRunning: (world, { promotionId }) => world.abort(promotionId!),
  keepRunning: async world => world.promote(await world.build()),
  merge: fix('pullRequest'),
  resolveConflict: fix('conflict'),
  approve: async (world, action) =>
    world.approve(await decisionFor(world, action)),
  override: async (world, action) => {
    const { override = [], reason = '' } = world.urgent;
    const expiresAt = new Date(world.backend.now + 60 * MINUTE).toISOString();
    const request = { stage: STAGE, freight: action.freight[0], expiresAt };
    await world.write(({ engine, id }) =>
      engine.overrideGates(id, { ...request, gates: override, reason }, ADA),
    );
  },
  resume,
  releaseFixAndResume: inOrder(world => world.build(), resume),
  investigate: inOrder(fixService, fix('badCommit', 'deleted')),
  checkRollout: inOrder(
    fixService,
    fix('accessRefused', 'clusterOutage', 'badCommit', 'deleted'),
  ),
  checkTargets: unblock,
  checkStep: unblock,
  fixHealthCheck: fix('accessRefused'),
  fixOutage: fix('clusterOutage'),
  fixOrigin: async world => {
    delete world.truth.problems.origin;
    await world.write(backend => backend.reportPoll());
  },
  // Waiting ends what is only slow. Anything else becomes a stall.
  watch: world => world.wait(6),
  wait: inOrder(unblock, world => world.wait(17)),
  waitForRollback: inOrder(unblock, world => world.wait(17)),
  waitForPromotion: inOrder(unblock, world => world.wait(17)),
};

/** Names a finding with its first action, unless it gives no advice. */
export function adviceName(world: World, finding: Finding): string | undefined {
  const action = needsAttention(finding) && finding.actions.at(0);
  return action
    ? `${finding.kind}: ${action.kind} ${world.versionOf(action) ?? ''}`.trim()
    : undefined;
}

/** @throws if the engine refuses the action */
export async function followAdvice(world: World, { actions }: Finding) {
  const [action] = actions;
  const perform = ACTIONS[action.kind as ActionKind];
  if (!perform) {
    throw new Error('No user knows how to do that.');
  }
  await perform(world, action);
  await world.settle();
  await world.wait(6);
}

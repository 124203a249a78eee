import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
} from '@promotions/testkit/engine';
import { MINUTE, STAGE } from './Backend';
import { Fault, Obstacle } from './truth';
import { World } from './World';

export type Happening = (world: World) => Promise<unknown>;

/** The version that was verified before the one that runs at the start. */
const EARLIER = '1.0.0';

const suffers =
  (fault: Fault, cause?: 'version'): Happening =>
  async world => {
    world.truth.faults[fault] = cause ? world.truth.running : true;
    if (fault === 'badCommit') {
      world.commitChange({
        subject: 'Lower the memory limit',
        author: 'Ben',
        file: 'settings.yaml',
        breaks: fault,
      });
      world.truth.needsSync = true;
      await world.settle();
    }
    await world.probe();
    await world.settle();
  };

const release = (obstacle?: Obstacle) => async (world: World) =>
  world.promote(await world.build(obstacle));

const rollback =
  (obstacle?: Obstacle): Happening =>
  world => {
    Object.assign(world.truth.obstacles, obstacle && { [EARLIER]: obstacle });
    return world.promote(EARLIER, { rollback: true });
  };

const commit =
  (version: string): Happening =>
  async world => {
    await world.commit(version);
    // The commit replaces what earlier promotions have written.
    delete world.truth.problems.partlyDeployed;
    delete world.truth.problems.rolledBack;
    await world.settle();
  };

function addPolicy({ backend }: World, ...policy: Parameters<typeof aPolicy>) {
  const others = backend.access.configured.policies.filter(
    ({ name }) => name !== policy[0],
  );
  backend.configure({ policies: [...others, aPolicy(...policy)] });
}

async function request(world: World) {
  addPolicy(world, 'review', { gates: [approvalGate('review')] });
  const { promotion } = await world.request(await world.build());
  await world.settle();
  return promotion!;
}

const automaticRollback =
  (fault: Fault, obstacle?: Obstacle): Happening =>
  async world => {
    const { truth } = world;
    addPolicy(world, 'safe', {
      autoRollback: true,
      rollbackGracePeriod: MINUTE,
    });
    for (const version of obstacle ? Object.keys(truth.versions) : []) {
      truth.obstacles[version] ??= obstacle!;
    }
    await suffers(fault, fault === 'degraded' ? 'version' : undefined)(world);
    await world.wait(1.5);
  };

/** Things that need nobody, apart from the approvers of a request. */
export const HARMLESS: Record<string, Happening> = {
  'an ordinary release': release(),
  'a node drain': async world => {
    const { faults } = world.truth;
    const before = faults.notReady;
    await suffers('notReady')(world);
    await world.wait(2);
    faults.notReady = before;
    await world.wait(0);
  },
  'a backend restart': async world => {
    const { backend, truth } = world;
    backend.now += 7 * MINUTE;
    truth.backendStartedAt = backend.now;
    backend.configure({ upSince: backend.tick() });
    await world.write(({ engine, id }) => engine.reconcile(id));
    await world.wait(0);
  },
  'a slow release': release('slowStep'),
  'a pause': async world => {
    const hold = { stage: STAGE, origin: 'app' };
    world.truth.problems.pause = ['paused'];
    await world.write(({ engine, id }) => engine.setHold(id, hold, ADA));
  },
  'a freeze': async world => {
    world.truth.frozenSince = world.backend.now;
    world.backend.configure({ freezes: [aFreeze('holidays')] });
    await world.write(({ engine, id }) => engine.reconcile(id));
  },
  'a withdrawn request': async world => world.abort((await request(world)).id),
};

/** Everything that can happen to a stage. */
export const HAPPENINGS: Record<string, Happening> = {
  ...HARMLESS,
  'health is False': suffers('degraded', 'version'),
  'the service does not respond': suffers('noResponse'),
  'pods are not ready': suffers('notReady', 'version'),
  'access is refused': suffers('accessRefused'),
  'a cluster outage': suffers('clusterOutage'),
  'a commit breaks it': suffers('badCommit'),
  'the Deployment is deleted': suffers('deleted'),
  'a revert in git': commit(EARLIER),
  'a hotfix in git': commit('hotfix'),
  'a rollback in the cluster': async world => {
    const { released, running, git, problems } = world.truth;
    await world.deploy(EARLIER);
    // A merge can reach the target before Promotions sees it.
    const arriving = world.promotions('Running').map(it => world.versionOf(it));
    const expected = [released, git?.version, ...arriving];
    if (released === running && !expected.includes(EARLIER)) {
      problems.clusterRollback = ['drifted'];
    }
    await world.settle();
  },
  'a deployment fails': release('failsToSync'),
  'a verification fails': release('verification'),
  'a promotion task fails': release('promotionTasks'),
  'a promotion fails before its push': release('failsBeforePush'),
  'a promotion fails after its push': release('failsAfterPush'),
  'an abort after the push': async world =>
    world.abort((await release('slowStepAfterPush')(world)).id),
  'a release stalls': async world => {
    const { problems, git } = world.truth;
    await release('noSync')(world);
    await world.wait(17);
    if (problems.rollout && git !== world.truth.git) {
      problems.stall = ['stalled'];
    }
  },
  'a pull request waits': release('pullRequest'),
  'a pull request conflicts': release('conflict'),
  'a request needs approval': request,
  'a rollback is not synced yet': rollback('noSync'),
  'a rollback': rollback(),
  'an automatic rollback': automaticRollback('degraded'),
  'an automatic rollback opens a pull request': automaticRollback(
    'degraded',
    'pullRequest',
  ),
  'an automatic rollback is refused': automaticRollback('badCommit'),
  'the origin fails': async world => {
    world.truth.problems.origin = ['originFailing'];
    await world.write(backend => backend.reportPoll('Repository not found.'));
  },
};

/** Releases two versions, and lets a quiet hour pass. */
export async function prepare(world: World): Promise<World> {
  await release()(world);
  await release()(world);
  await world.wait(60);
  return world;
}

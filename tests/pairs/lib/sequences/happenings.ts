import { aFreeze } from '@promotions/testkit/engine';
import { MINUTE } from '../Backend';
import { Symptom } from '../causes';
import { SettingsCommit, listCulprits } from '../git';
import { Obstacle } from '../truth';
import { World } from '../World';
import { removeFor } from './edits';
import { abort, endCause, merge, readAdvice, resume, rollBack } from './people';
import { Team } from './Team';

type Happening = (team: Team, world: World) => Promise<unknown>;

const STEADY_BUILDS = 10;

/** Promotes the newest version that the previous stage has verified, unless a policy has. */
const promote: Happening = async (team, world) => {
  const { suggestion, current } = await team.read(world);
  if (suggestion && !current.some(it => it.freight === suggestion.freight)) {
    await team.request(world, world.versionOf(suggestion), 'person');
  }
};

/** Builds a version, and takes it as far as the stage. */
const release =
  (change?: Symptom | 'fixed', obstacle?: Obstacle): Happening =>
  async (team, world) => {
    const { obstacles, versions } = world.truth;
    if (obstacle) {
      obstacles[`${Object.keys(versions).length + 1}.0.0`] = obstacle;
    }
    await team.build(change);
    for (const each of team.worlds.slice(0, team.worlds.indexOf(world))) {
      await promote(team, each);
      await merge(team, each);
      await team.wait(team.setup.verificationMs / 60_000);
    }
    await promote(team, world);
  };

const begins =
  (cause: 'dependencyOutage' | 'failedJob'): Happening =>
  async (team, { truth: { causes } }) => {
    if (!causes.inStage.includes(cause)) {
      causes.inStage.push(cause);
    }
    await team.probe();
  };

const inOrder =
  (...all: Happening[]): Happening =>
  async (team, world) => {
    for (const happening of all) {
      await happening(team, world);
    }
  };

/** Merges a commit, unless an earlier one still breaks the same thing. */
const commit =
  (change: SettingsCommit): Happening =>
  async (_, world) => {
    const culprits = listCulprits(world.truth.commits);
    if (!culprits.some(it => it.breaks === change.breaks)) {
      world.commitChange(change);
    }
  };

const sync: Happening = async (team, world) => {
  world.truth.needsSync = true;
  await team.settle();
};

const deploy = (change: SettingsCommit) => inOrder(commit(change), sync);

const SETTING: SettingsCommit = {
  subject: 'Raise the pool size',
  author: 'Ben',
  file: 'settings.yaml',
};

const OTHER_PROMOTION: SettingsCommit = {
  subject: 'Deploy billing',
  author: 'Promotions',
  writer: 'promotion-of-billing',
  file: 'billing.yaml',
};

/** The next reports arrive late, and in reverse order. */
const delayReports: Happening = async (_, { truth }) => {
  truth.lateReports ??= [];
};

const steadyBuilds: Happening = async team => {
  const { setup, backend, worlds, outcomes } = team;
  const { promotions, holds } = backend.snapshot;
  const isUnhindered =
    setup.automatic.length === worlds.length &&
    setup.reviewed.length === 0 &&
    holds.length === 0 &&
    promotions.every(({ finishedAt }) => finishedAt) &&
    worlds.every(it => !it.truth.frozenSince && it.symptoms.length === 0) &&
    worlds.every(
      ({ truth }) =>
        !truth.needsSync &&
        !truth.lateReports &&
        listCulprits(truth.commits).length === 0,
    );
  const built = [];
  while (built.length < STEADY_BUILDS) {
    built.push(await team.build('fixed'));
    await team.wait(0.25);
  }
  outcomes.expect(
    !isUnhindered || built.includes(worlds.at(-1)!.truth.running!),
    'progress: no version reaches the last stage',
    `${built.length} builds`,
  );
};

const toggleFreeze: Happening = async ({ backend, worlds }, world) => {
  const since = world.truth.frozenSince ? undefined : backend.now;
  worlds.forEach(({ truth }) => (truth.frozenSince = since));
  backend.configure({ freezes: since ? [aFreeze('holidays')] : [] });
  await world.write(({ engine, id }) => engine.reconcile(id));
};

/** Everything that can happen in a sequence, with its relative frequency. */
export const HAPPENINGS: Record<string, [number, Happening]> = {
  'a fixed version is released': [6, release('fixed')],
  'another version is released': [2, release()],
  'a version crashes': [2, release('crashes')],
  'a version never becomes ready': [2, release('neverReady')],
  'a version fails verification': [1, release('failsVerification')],
  'a version fails its migration': [1, release('failsMigration')],
  'a version leaks memory': [2, release('leaksMemory')],
  'a deployment fails once': [2, release('fixed', 'failsToSyncOnce')],
  'a version is never synced': [1, release('fixed', 'noSync')],
  'builds arrive steadily': [1, steadyBuilds],
  'a person promotes': [1, promote],
  'a bad setting is merged': [
    2,
    deploy({
      ...SETTING,
      subject: 'Lower the memory limit',
      breaks: 'badSetting',
    }),
  ],
  'a harmless setting is merged': [2, deploy(SETTING)],
  'a harmless setting waits for the next sync': [2, commit(SETTING)],
  'a sync changes nothing': [
    2,
    deploy({ subject: 'Update the runbook', author: 'Ben' }),
  ],
  'another team promotes': [1, deploy(OTHER_PROMOTION)],
  'another team breaks its workload': [
    1,
    deploy({ ...OTHER_PROMOTION, breaks: 'otherWorkload' }),
  ],
  'git does not answer for a while': [
    1,
    async ({ backend }, { truth }) =>
      (truth.gitDownUntil = backend.now + 15 * MINUTE),
  ],
  'reports arrive late': [3, delayReports],
  'a dependency fails three days later': [
    1,
    inOrder(team => team.wait(72 * 60), begins('dependencyOutage')),
  ],
  'a dependency fails': [2, begins('dependencyOutage')],
  'the dependency recovers': [
    1,
    (team, world) => endCause(team, world, 'dependencyOutage'),
  ],
  "last night's job fails": [2, begins('failedJob')],
  'the job succeeds': [1, (team, world) => endCause(team, world, 'failedJob')],
  'a responder rolls back': [6, rollBack],
  'a person follows the advice': [
    5,
    async (team, world) => (await readAdvice(team, world))(),
  ],
  'two people follow the advice': [
    2,
    async (team, world) => {
      const follow = await readAdvice(team, world);
      await follow();
      await follow();
    },
  ],
  'a person will follow the advice later': [
    1,
    async (team, world) =>
      (team.delayed = await readAdvice(team, world, 'person')),
  ],
  'a person aborts': [3, abort],
  'a person merges': [5, merge],
  'a person resumes automation': [2, resume],
  'a freeze begins or ends': [1, toggleFreeze],
  'the last stage is removed for a minute': [1, removeFor('stage', 1)],
  'the component is missing for a minute': [1, removeFor('pipeline', 1)],
  'the component is missing for an hour': [1, removeFor('pipeline', 60)],
  'a minute passes': [2, team => team.wait(1.1)],
  'twelve minutes pass': [6, team => team.wait(12)],
  'a day passes': [1, team => team.wait(25 * 60)],
};

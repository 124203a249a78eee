import {
  ActionKind,
  isProblem,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { STAGE } from '../Backend';
import { listCulprits } from '../git';
import { World } from '../World';
import { HAPPENINGS } from './happenings';
import { History } from './History';
import {
  abort,
  ACTIONS,
  endCause,
  findStageCauses,
  readAdvice,
  resume,
} from './people';
import { Team } from './Team';

const MAX_ACTIONS = 10;

/** These begin with "Read the log and fix the problem", which no request does. */
const AFTER_A_FIX = ['retry', 'verifyAgain', 'promoteAgain'];

/** Longer than the progress deadline and the delay of any notification. */
const SILENCE_MINUTES = 25;

/** Each stage is settled, waits for a person or a time, or has sent a notification. */
export async function checkNoSilence(team: Team) {
  const { outcomes } = team;
  if (outcomes.histories.some(isSilent)) {
    await team.wait(SILENCE_MINUTES);
  }
  for (const history of outcomes.histories) {
    outcomes.expect(
      !isSilent(history),
      'no silence: an unsettled stage has sent no notification',
      `${history.present.version} in ${history.world.stage}`,
    );
  }
}

function isSilent(history: History): boolean {
  const { world, present, failures } = history;
  const { stage, truth, notifications, backend } = world;
  const isSettled =
    truth.running === present.version &&
    history.isVerified(present.version) &&
    // A verified version that fails later is notified only in the final stage.
    (failures.length === 0 || stage === STAGE);
  const isWaiting =
    world.promotions('Pending').every(it => it.message) &&
    world
      .promotions('Running')
      .every(it => truth.work[it.id].reason === 'Open');
  const hasNotified =
    notifications.some(it => it.stage === stage && it.at >= present.landedAt) ||
    [...backend.alarms.keys()].some(key => key.startsWith(`${stage} `));
  return !(isSettled && isWaiting) && !hasNotified;
}

/** Follows the first actions until the incident has ended, or a person has a task. */
export async function findWayOut(team: Team, world: World) {
  const { outcomes, refusals } = team;
  const followed: string[] = [];
  while (followed.length < MAX_ACTIONS) {
    const [first] = (await team.read(world)).findings!;
    const kind = first.actions.at(0)?.kind as ActionKind;
    if (!needsAttention(first)) {
      return;
    }
    const name = `${kind} for ${first.kind}`;
    const isDone =
      kind === 'investigate' && findStageCauses(world).length === 0;
    if (!ACTIONS[kind] || isDone) {
      outcomes.expect(
        kind && (first.cause.message || !isProblem(first)),
        `a way out: ${name} names nothing`,
        first.summary,
      );
      return;
    }
    refusals.length = 0;
    await (
      await readAdvice(team, world)
    )();
    outcomes.expect(
      refusals.length === 0,
      `a way out: ${name} is refused`,
      refusals[0],
    );
    if (AFTER_A_FIX.includes(kind)) {
      return;
    }
    followed.push(name);
    await team.wait(1.1);
  }
  outcomes.expect(
    false,
    `a way out: ${followed.at(-1)} does not end`,
    followed.join(', '),
  );
}

/** Ends every cause, and releases a fix. Nothing may then need a person. */
export async function checkClosure(team: Team) {
  const { worlds, backend, outcomes } = team;
  for (const world of worlds) {
    while (
      world.promotions('Running').length + world.promotions('Pending').length >
      0
    ) {
      await abort(team, world);
    }
    listCulprits(world.truth.commits).forEach(it => world.revert(it.hash));
    for (const cause of world.truth.causes.inStage) {
      await endCause(team, world, cause);
    }
    world.truth.needsReview = false;
    world.truth.obstacles = {};
  }
  if (worlds[0].truth.frozenSince) {
    await HAPPENINGS['a freeze begins or ends'][1](team, worlds[0]);
  }
  const fix = await team.build('fixed');
  for (const world of worlds) {
    await team.request(world, fix, 'person');
    await team.wait(4);
    await resume(team, world);
  }
  await team.wait(35);
  for (const { findings = [] } of (await backend.board()).stages) {
    const open = findings.find(needsAttention);
    outcomes.expect(
      !open,
      `closure: ${open?.kind} still needs a person`,
      `${open?.summary}`,
    );
  }
  for (const [key, kind] of backend.alarms) {
    outcomes.expect(false, `closure: the end of ${kind} is not notified`, key);
  }
}

import {
  ActionKind,
  isProblem,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { World } from '../World';
import { HAPPENINGS } from './happenings';
import { abort, ACTIONS, endCause, readAdvice, resume } from './people';
import { Team } from './Team';

const MAX_ACTIONS = 10;

/** These begin with "Read the log and fix the problem", which no request does. */
const AFTER_A_FIX = ['retry', 'verifyAgain', 'promoteAgain'];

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
    // A source that names no resource hides a second cause behind the first.
    const isDone = kind === 'revertCommit' && followed.includes(name);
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
    for (const cause of world.truth.causes.inStage) {
      await endCause(team, world, cause);
    }
    world.truth.needsReview = false;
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

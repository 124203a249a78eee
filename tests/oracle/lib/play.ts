import { seededPicker } from '../../../plugins/promotions-backend-module-git/src/desiredState/badDays/__testUtils__/Day';
import { checkService, Verdict } from './check';
import { Context, EventName, EVENTS, NoEffectError, pickEvent } from './events';
import { Portal } from './Portal';
import { findUnproven } from './rules';
import { Service } from './Service';
import { Setup } from './setup';
import { World } from './World';

const SEED = process.env.PROMOTIONS_TEST_SEED ?? '';

export interface Script extends Setup {
  /** The first events, whatever the seed. */
  opening?: EventName[];
  /** The number of events that the seed picks after those. */
  seededEvents: number;
}

/** One event, and the board after it. */
interface Step extends Verdict {
  event: string;
  hadEffect: boolean;
}

export interface Result {
  boards: number;
  trueBoards: number;
  /** The versions that a policy has promoted. */
  promoted: number;
  /** Those of them that had not had a ready pod. */
  unproven: number;
  eventsWithoutEffect: number;
  /** The seed, the counts, and each wrong board with the events before it. */
  report: string;
}

/** Plays the scripts at the same time, each on the service with the same index. */
export async function play(world: World, scripts: Script[]): Promise<Result> {
  const { services, portal } = world;
  const histories: Step[][] = services.map(() => []);
  const errors: unknown[] = [];
  await Promise.all(
    services.map((service, n) =>
      playScript(scripts[n], service, portal, histories[n]).catch(error =>
        errors.push(`${service.name}: ${error.stack}`),
      ),
    ),
  );
  // A policy can promote after the last check of a service that finished early.
  await Promise.all(services.map(({ prod }) => prod.read()));
  const result = summarize(services, histories);
  if (errors.length > 0) {
    throw new Error([...errors, result.report].join('\n'));
  }
  return result;
}

async function playScript(
  { opening = [], seededEvents }: Script,
  service: Service,
  portal: Portal,
  steps: Step[],
) {
  const pick = seededPicker(`${SEED} ${service.name}`);
  const check = async (step: Pick<Step, 'event' | 'hadEffect'>) => {
    steps.push({ ...step, ...(await checkService(service, portal)) });
  };
  await check({ event: 'first seen', hadEffect: true });
  for (let n = 0; n < opening.length + seededEvents; n++) {
    const context = { service, portal, pick, truth: await service.dev.read() };
    const name = opening[n] ?? (await pickEvent(context));
    await check(await playEvent(name, context));
  }
}

async function playEvent(name: EventName, context: Context) {
  try {
    const details = await EVENTS[name].play(context);
    return { event: details ? `${name}: ${details}` : name, hadEffect: true };
  } catch (error) {
    if (error instanceof NoEffectError) {
      const event = `${name}: no effect. ${error.message}`;
      return { event, hadEffect: false };
    }
    throw new Error(`The event "${name}" failed: ${(error as Error).stack}`);
  }
}

function summarize(services: Service[], histories: Step[][]): Result {
  const steps = histories.flat();
  const unproven = services.map(it => findUnproven(it.dev.past, it.prod.past));
  const counts = {
    boards: steps.length,
    trueBoards: steps.filter(it => it.violations.length === 0).length,
    promoted: services.flatMap(it => [...it.prod.past.committedAt].slice(1))
      .length,
    unproven: unproven.flat().length,
    eventsWithoutEffect: steps.filter(it => !it.hadEffect).length,
  };
  const violations = steps.flatMap(it => [...new Set(it.violations)]);
  const lines = [
    `PROMOTIONS_TEST_SEED='${SEED}': ${counts.trueBoards} of ${counts.boards} boards were true.`,
    `A policy promoted ${counts.promoted} versions, of which ${counts.unproven} had not had a ready pod.`,
    `${counts.eventsWithoutEffect} events had no effect.`,
    ...[...new Set(violations)]
      .sort()
      .map(kind => `${violations.filter(it => it === kind).length} x ${kind}`),
    ...services.flatMap((service, n) =>
      describeService(service, histories[n], unproven[n]),
    ),
  ];
  return { ...counts, report: lines.join('\n') };
}

/** Returns no lines if every event had an effect and nothing was wrong. */
function describeService(service: Service, steps: Step[], unproven: string[]) {
  const isRight = (step: Step) => step.hadEffect && !step.violations.length;
  if (unproven.length === 0 && steps.every(isRight)) {
    return [];
  }
  return [
    '',
    `${service.name}, crashing versions [${[...service.crashingVersions]}]`,
    ...steps.flatMap(({ event, violations, evidence }, n) => [
      `  ${n}. ${event}`,
      ...violations.map(line => `       WRONG ${line}`),
      ...evidence.map(line => `       ${line}`),
    ]),
    ...unproven.map(
      version =>
        `  WRONG proven: a policy promoted ${version} to prod before it had a ready pod in dev`,
    ),
  ];
}

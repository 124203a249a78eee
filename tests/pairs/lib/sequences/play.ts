import * as fc from 'fast-check';
import { Backend, MINUTE, NEXT, STAGE } from '../Backend';
import { checkClosure, checkNoSilence, findWayOut } from './ending';
import { HAPPENINGS } from './happenings';
import { Setup, Team } from './Team';

export interface Sequence {
  setup: Setup;
  steps: Array<{ stage: string; happening: string }>;
}

const MAX_HAPPENINGS = 12;

const weighted = <T>(...choices: Array<[number, T]>) =>
  fc.oneof(
    ...choices.map(([weight, it]) => ({ weight, arbitrary: fc.constant(it) })),
  );

const setups: fc.Arbitrary<Setup> = fc.record({
  autoRollback: weighted([2, true], [1, false]),
  automatic: fc.constantFrom([], [STAGE], [STAGE, NEXT], [STAGE, NEXT]),
  reviewed: weighted<string[]>([3, []], [1, [STAGE]], [1, [NEXT]]),
  awaitsController: fc.boolean(),
  namesResources: fc.boolean(),
  statesChanges: fc.boolean(),
  verificationMs: fc.constantFrom(0, 0, MINUTE),
});

const happenings = weighted(
  ...Object.entries(HAPPENINGS).map(([name, [weight]]): [number, string] => [
    weight,
    name,
  ]),
);

/** Most happenings of a sequence concern one stage, as in an incident. */
const sequences: fc.Arbitrary<Sequence> = fc
  .constantFrom([STAGE, NEXT], [STAGE, NEXT], [NEXT, STAGE])
  .chain(([main, other]) =>
    fc.record({
      setup: setups,
      steps: fc.array(
        fc.record({
          stage: weighted([6, main], [1, other]),
          happening: happenings,
        }),
        { minLength: 8, maxLength: MAX_HAPPENINGS },
      ),
    }),
  );

export function generateSequences(
  seed: number,
  count: number,
): Promise<Sequence[]> {
  return fc.sample(fc.noBias(sequences), { seed, numRuns: count });
}

/** Plays a sequence on a backend whose pipeline is empty. */
export async function play(backend: Backend, { setup, steps }: Sequence) {
  const team = new Team(backend, setup);
  await backend.withSystemClock(async () => {
    await team.prepare();
    for (const { stage, happening } of steps) {
      const { delayed } = team;
      const world = team.worlds.find(it => it.stage === stage)!;
      team.delayed = undefined;
      await HAPPENINGS[happening][1](team, world);
      await team.settle();
      await delayed?.();
      await team.outcomes.check();
    }
    await team.wait(6);
    await team.outcomes.check();
    await checkNoSilence(team);
    for (const world of team.worlds) {
      await findWayOut(team, world);
    }
    await checkClosure(team);
  });
  return team.outcomes;
}

/** Removes every happening that the violation does not need. */
export async function shrink(
  sequence: Sequence,
  violates: (candidate: Sequence) => Promise<boolean>,
): Promise<Sequence> {
  for (let index = sequence.steps.length - 1; index >= 0; index--) {
    const steps = sequence.steps.filter((_, n) => n !== index);
    if (await violates({ ...sequence, steps })) {
      return shrink({ ...sequence, steps }, violates);
    }
  }
  return sequence;
}

export function describeSequence({ setup, steps }: Sequence): string {
  const lines = steps.map(it => `  ${it.stage}: ${it.happening}`);
  return [JSON.stringify(setup), ...lines].join('\n');
}

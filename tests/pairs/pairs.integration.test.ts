import { describeSqlite } from '@promotions/testkit/databases';
import { Backend } from './lib/Backend';
import { HAPPENINGS, HARMLESS, prepare } from './lib/happenings';
import { Referee, shapeOf } from './lib/Referee';
import { Surfaces } from './lib/Surfaces';
import { World } from './lib/World';

const NAMES = Object.keys(HAPPENINGS);

/** Longer than the delay of any notification. */
const LATER_MINUTES = 6;

describeSqlite('pairs of things that happen to a stage', databases => {
  const surfaces = new Surfaces();
  const referee = new Referee(surfaces);
  beforeAll(() => surfaces.start());
  afterAll(() => surfaces.stop());

  describe.each([
    ['a final stage', true],
    ['an earlier stage', false],
  ])('%s', (_, isFinal) => {
    let start: World;

    beforeAll(async () => {
      const backend = await Backend.onSqlite(databases, isFinal);
      start = new World(await backend.copy());
      await referee.play(start, 'the start', () => prepare(start));
    });

    const happen = (world: World, ...names: string[]) =>
      referee.play(world, names.join(', then '), () =>
        HAPPENINGS[names.at(-1)!](world),
      );

    const wait = (world: World, ...names: string[]) =>
      referee.play(world, `${names.join(', then ')}, later`, () =>
        world.wait(LATER_MINUTES),
      );

    /** Returns each violation with the first situation that had it. */
    function takeViolations() {
      const all = [...referee.violations].map(
        ([name, cases]) => `${name} (${cases.length}): ${cases[0]}`,
      );
      referee.violations.clear();
      return all;
    }

    it.each(NAMES)('%s, followed by anything', async first => {
      const afterFirst = await start.copy();
      await happen(afterFirst, first);
      for (const second of NAMES) {
        const world = await afterFirst.copy();
        await happen(world, first, second);
        const findings = await wait(world, first, second);
        const hadRequest = [first, second].includes('a withdrawn request');
        const needless = world.notifications.find(
          ({ finding: { kind, needs } }) =>
            !(hadRequest && kind === 'needsApproval' && needs === 'approvers'),
        );
        referee.expect(
          !(first in HARMLESS && second in HARMLESS) || !needless,
          `somebody was notified\n${needless?.finding.summary}`,
        );
        await referee.checkAdvice(world, findings);
      }
      expect(takeViolations()).toEqual([]);
    });

    // Each thing comes first once and second once, over the two stages.
    const sample = NAMES.map((name, n) => [name, NAMES.at(5 - n)!]).filter(
      (_pair, n) => n % 2 === Number(isFinal),
    );

    it.each(sample)('%s, then %s, on SQLite', async (first, second) => {
      const stored = new World(await Backend.onSqlite(databases, isFinal));
      await referee.play(stored, 'the start', () => prepare(stored));
      const results = [];
      for (const world of [stored, await start.copy()]) {
        await happen(world, first);
        await happen(world, first, second);
        results.push({
          findings: shapeOf(await wait(world, first, second)),
          notified: world.notifications.map(it => it.finding.summary),
        });
      }
      expect(results[0]).toEqual(results[1]);
      expect(takeViolations()).toEqual([]);
    });
  });
});

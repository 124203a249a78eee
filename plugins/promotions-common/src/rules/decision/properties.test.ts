import * as fc from 'fast-check';
import { propertyRuns, MINUTE, NOW } from '@promotions/testkit/snapshots';
import { Decision, PipelineSnapshot } from '../../model';
import { World, worlds } from './__testUtils__/worlds';
import { createDecider, createEligibility, decide } from './decide';
import { FreightEvaluator, stageEvaluators } from './evaluate';
import { verdictOf } from './instants';
import { snapshotIndex } from '../lookup/SnapshotIndex';

const now = NOW.getTime();
/** Number of minutes to check one by one. */
const HORIZON = 300;

const decideAt = ({ snapshot, stage, freight }: World, at: number) =>
  createDecider(snapshot, new Date(at))(stage, freight);

/** The requirements of a decision, without its slow search for `eligibleAt`. */
const requirementsAt = ({ snapshot, stage, freight }: World, at: number) =>
  new FreightEvaluator(
    stageEvaluators(snapshotIndex(snapshot), stage, freight),
    freight,
    undefined,
  ).requirementsAt(at, 'full');

const shown = ({ requirements }: Pick<Decision, 'requirements'>) =>
  requirements.map(({ id, status }) => `${id}: ${status}`).join(', ');

const toTime = (instant: string | null) =>
  instant === null ? Infinity : Date.parse(instant);

const finite = (instant: number) => (instant === Infinity ? [] : [instant]);

/** Every minute after now, up to the given time or the horizon. */
function minutesUntil(instant: number): number[] {
  const end = Math.min(instant, now + HORIZON * MINUTE + 1);
  const minutes: number[] = [];
  for (let at = now + MINUTE; at < end; at += MINUTE) {
    minutes.push(at);
  }
  return minutes;
}

describe('any decision', () => {
  it('reports exactly when it next changes', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        const taken = decideAt(world, now);
        const change = toTime(taken.nextChangeAt);
        expect(
          minutesUntil(change)
            .map(at => ({ at, requirements: requirementsAt(world, at) }))
            .find(later => shown(later) !== shown(taken)),
        ).toBeUndefined();
        expect(change).toBeGreaterThan(now);
        for (const at of finite(change)) {
          expect(shown(decideAt(world, at - 1))).toBe(shown(taken));
          expect(shown(decideAt(world, at))).not.toBe(shown(taken));
        }
      }),
      { numRuns: propertyRuns(150) },
    );
  });

  it('reports exactly when it becomes Eligible', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        const taken = decideAt(world, now);
        fc.pre(taken.verdict !== 'Eligible');
        const eligible = toTime(taken.eligibleAt);
        expect(eligible).toBeGreaterThan(now);
        expect(
          minutesUntil(eligible).find(
            at => verdictOf(requirementsAt(world, at)) === 'Eligible',
          ),
        ).toBeUndefined();
        for (const at of finite(eligible)) {
          expect(decideAt(world, at - 1).verdict).not.toBe('Eligible');
          expect(decideAt(world, at).verdict).toBe('Eligible');
        }
      }),
      { numRuns: propertyRuns(150) },
    );
  });

  it('has no eligibleAt if it is already Eligible', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        // Few worlds are eligible, and a full decision for the others is slow.
        const { snapshot, stage, freight } = world;
        fc.pre(createEligibility(snapshot, NOW)(stage, freight));
        expect(decideAt(world, now)).toMatchObject({
          verdict: 'Eligible',
          eligibleAt: null,
        });
      }),
      { numRuns: propertyRuns(100) },
    );
  });

  it('has a message and an accurate `until` for every requirement', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        for (const requirement of decideAt(world, now).requirements) {
          const { id, status, until, message } = requirement;
          expect(message).toMatch(/^\S.*[.!?]$/s);
          if (until === undefined) {
            continue;
          }
          const then = decideAt(world, toTime(until)).requirements;
          const before = decideAt(world, toTime(until) - 1).requirements;
          const statusOf = (all: typeof then) =>
            all.find(r => r.id === id)?.status;
          expect(statusOf(then)).not.toBe(status);
          // It may be skipped by then.
          expect([status, 'NotEvaluated']).toContain(statusOf(before));
        }
      }),
      { numRuns: propertyRuns(300) },
    );
  });

  it('is unaffected by caching', async () => {
    await fc.assert(
      fc.property(
        worlds,
        fc.shuffledSubarray([0, 7, 60, 61, 200, 0]),
        (world, at) => {
          const { snapshot, stage, freight } = world;
          const others = [1, 2].map(n => ({ ...freight, id: `other-${n}` }));
          for (const minutes of at) {
            const then = new Date(now + minutes * MINUTE);
            const decider = createDecider(snapshot, then);
            const all = [...others, freight].map(each => decider(stage, each));
            const alone = decide({
              snapshot: { ...snapshot },
              stage,
              freight,
              now: then,
            });
            expect(all[2]).toEqual(alone);
          }
        },
      ),
      { numRuns: propertyRuns(150) },
    );
  });

  it('agrees with the fast eligibility check', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        const { snapshot, stage, freight } = world;
        expect(createEligibility(snapshot, NOW)(stage, freight)).toBe(
          decideAt(world, now).verdict === 'Eligible',
        );
      }),
      { numRuns: propertyRuns(300) },
    );
  });

  it('does not depend on input order', async () => {
    await fc.assert(
      fc.property(
        worlds,
        fc.iterator(fc.nat(), { minLength: Infinity }),
        (world, numbers) => {
          const shuffle = <T>(items: T[]): T[] =>
            items
              .map(item => ({ item, key: numbers.next().value! }))
              .sort((a, b) => a.key - b.key)
              .map(({ item }) => item);
          const { snapshot } = world;
          const shuffled: PipelineSnapshot = {
            ...snapshot,
            conditions: shuffle(snapshot.conditions),
            approvals: shuffle(snapshot.approvals),
            overrides: shuffle(snapshot.overrides),
            locks: shuffle(snapshot.locks),
            checks: shuffle(snapshot.checks),
            dependencies: shuffle(snapshot.dependencies),
            people: {
              ...snapshot.people,
              members: Object.fromEntries(
                shuffle(Object.entries(snapshot.people.members)),
              ),
            },
          };
          const order = ({ requirements, ...rest }: Decision) => ({
            ...rest,
            statuses: requirements.map(({ id, status, until, message }) => ({
              id,
              status,
              until,
              message,
            })),
          });
          expect(
            order(decideAt({ ...world, snapshot: shuffled }, now)),
          ).toEqual(order(decideAt(world, now)));
        },
      ),
      { numRuns: propertyRuns(150) },
    );
  });

  it('is never made Eligible by overrides if the freight is unavailable', async () => {
    await fc.assert(
      fc.property(worlds, world => {
        const { requirements, verdict } = decideAt(world, now);
        const availability = requirements.filter(({ id }) =>
          ['origin', 'rejected', 'upstream', 'soak'].includes(id),
        );
        expect(availability.every(r => r.override === undefined)).toBe(true);
        const available = availability.every(
          ({ status }) => status === 'Met' || status === 'Overridden',
        );
        expect(available || verdict !== 'Eligible').toBe(true);
        const without = { ...world.snapshot, overrides: [] };
        const bare = decideAt({ ...world, snapshot: without }, now);
        expect(bare.requirements.slice(0, availability.length)).toEqual(
          availability,
        );
      }),
      { numRuns: propertyRuns(300) },
    );
  });
});

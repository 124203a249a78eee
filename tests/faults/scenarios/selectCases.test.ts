import type { Point } from '../replica/FaultPoints';
import { FAULT_NAMES } from './atPoints';
import { SAMPLES_PER_FAULT, Scope, selectCases } from './selectCases';

const POINTS: Point[] = [
  { label: 'git: push', occurrence: 1, moment: 'during' },
  ...Array.from({ length: 40 }, (_, n) => ({
    label: `commit: promotion_steps (step-${n})`,
    occurrence: 2,
    moment: 'after' as const,
  })),
];

const listNames = (scope: Scope, points = POINTS) =>
  selectCases(points, scope).map(({ name }) => name);
const sampled = (seed: string, points?: Point[]) =>
  listNames({ kind: 'sampled', seed }, points);

describe('a sampled run of the faults', () => {
  it('has every named case, and the milestones', () => {
    expect(sampled('a')).toEqual(
      expect.arrayContaining([
        ...listNames({ kind: 'exhaustive' }, []),
        ...listNames({ kind: 'short' }),
      ]),
    );
  });

  it.each(Object.keys(FAULT_NAMES))('injects %s at other points', fault => {
    const count = (names: string[]) =>
      names.filter(name => name.startsWith(`${fault} after commit`)).length;
    expect(count(sampled('a'))).toBe(SAMPLES_PER_FAULT);
    expect(count(listNames({ kind: 'exhaustive' }))).toBe(40);
  });

  it('chooses them by the seed, in whichever order they were found', () => {
    expect(sampled('a', [...POINTS].reverse())).toEqual(sampled('a'));
    expect(sampled('b')).not.toEqual(sampled('a'));
  });
});

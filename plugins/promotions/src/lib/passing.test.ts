import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import {
  makeApprovalRequirement,
  makeDecision,
  makeRequirement,
} from '../__testUtils__/build';
import { canBreakGlass, passingOf, withRefusal } from './passing';

const freeze = makeRequirement('freeze/year-end', {
  kind: 'freeze',
  status: 'Unmet',
});
const soak = makeRequirement('soak', { status: 'Waiting' });
const unasked = makeApprovalRequirement({}, { status: 'NotEvaluated' });

describe('breaking glass', () => {
  it('passes gates and freezes that are not met, and no others', () => {
    const decision = makeDecision('prod', 'calm-fox', [
      makeRequirement('upstream'),
      freeze,
      makeRequirement('healthy', { status: 'Overridden' }),
      unasked,
    ]);
    expect(passingOf(decision)).toEqual({
      choices: [freeze, unasked],
      availability: [],
    });
    expect(canBreakGlass(decision)).toBe(true);
  });

  it('knows from a refusal what was not asked before, and nothing else', () => {
    const asked = makeApprovalRequirement();
    const passed = makeRequirement('freeze/year-end', {
      kind: 'freeze',
      status: 'Overridden',
    });
    const of = (...requirements: Requirement[]) =>
      makeDecision('prod', 'calm-fox', requirements);
    expect(
      withRefusal(of(freeze, unasked), of(passed, asked)).requirements,
    ).toEqual([freeze, asked]);
  });

  it('never passes availability', () => {
    const decision = makeDecision('prod', 'calm-fox', [soak, freeze]);
    expect(passingOf(decision).availability).toEqual([soak]);
    expect(canBreakGlass(decision)).toBe(false);
  });

  it('has nothing to do where nothing is known to stand in the way', () => {
    expect(canBreakGlass(makeDecision('prod', 'calm-fox', [unasked]))).toBe(
      false,
    );
  });
});

describe('breaking glass for a set', () => {
  const scan = makeRequirement('scan', { kind: 'expression', status: 'Unmet' });
  const beside = (...ofChart: Requirement[]) => ({
    ...makeDecision('prod', 'app', [freeze, { ...scan, status: 'Met' }]),
    with: [makeDecision('prod', 'chart', [freeze, ...ofChart])],
  });

  it('offers what stands in the way of any member, once', () => {
    expect(passingOf(beside(scan)).choices).toEqual([freeze, scan]);
  });

  it('does not help where one member is not available', () => {
    expect(canBreakGlass(beside(soak))).toBe(false);
  });

  it('learns from a refusal of any member', () => {
    const before = beside({ ...scan, status: 'NotEvaluated' });
    expect(passingOf(withRefusal(before, beside(scan))).choices).toEqual([
      freeze,
      scan,
    ]);
  });
});

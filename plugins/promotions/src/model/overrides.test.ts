import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import {
  makeApprovalRequirement,
  makeDecision,
  makeRequirement,
} from '../__testUtils__/build';
import { canBreakGlass, overrideOptions, withPreview } from './overrides';

const freeze = makeRequirement('freeze/year-end', {
  kind: 'freeze',
  status: 'Unmet',
});
const soak = makeRequirement('soak', { status: 'Waiting' });
const unevaluated = makeApprovalRequirement({}, { status: 'NotEvaluated' });

describe('overrides', () => {
  it('cover only unmet gates and freezes', () => {
    const decision = makeDecision('prod', 'calm-fox', [
      makeRequirement('upstream'),
      freeze,
      makeRequirement('healthy', { status: 'Overridden' }),
      unevaluated,
    ]);
    expect(overrideOptions(decision)).toEqual({
      choices: [freeze, unevaluated],
      availability: [],
    });
    expect(canBreakGlass(decision)).toBe(true);
  });

  it('take only unevaluated requirements from a refusal', () => {
    const evaluated = makeApprovalRequirement();
    const overridden = makeRequirement('freeze/year-end', {
      kind: 'freeze',
      status: 'Overridden',
    });
    const of = (...requirements: Requirement[]) =>
      makeDecision('prod', 'calm-fox', requirements);
    expect(
      withPreview(of(freeze, unevaluated), of(overridden, evaluated))
        .requirements,
    ).toEqual([freeze, evaluated]);
  });

  it('never cover availability requirements', () => {
    const decision = makeDecision('prod', 'calm-fox', [soak, freeze]);
    expect(overrideOptions(decision).availability).toEqual([soak]);
    expect(canBreakGlass(decision)).toBe(false);
  });

  it('are not offered when nothing is known to block', () => {
    expect(canBreakGlass(makeDecision('prod', 'calm-fox', [unevaluated]))).toBe(
      false,
    );
  });
});

describe('overrides for a set', () => {
  const scan = makeRequirement('scan', { kind: 'expression', status: 'Unmet' });
  const beside = (...ofChart: Requirement[]) => ({
    ...makeDecision('prod', 'app', [freeze, { ...scan, status: 'Met' }]),
    with: [makeDecision('prod', 'chart', [freeze, ...ofChart])],
  });

  it('list each blocker of any member once', () => {
    expect(overrideOptions(beside(scan)).choices).toEqual([freeze, scan]);
  });

  it('are not offered if a member is unavailable', () => {
    expect(canBreakGlass(beside(soak))).toBe(false);
  });

  it('use the refusal of any member', () => {
    const before = beside({ ...scan, status: 'NotEvaluated' });
    expect(overrideOptions(withPreview(before, beside(scan))).choices).toEqual([
      freeze,
      scan,
    ]);
  });
});

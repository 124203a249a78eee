import { PromotionPhase, StepDefinition, StepState } from '../../model';
import {
  hasFailedStep,
  nextStep,
  nextStepAction,
  promotionPhase,
  StepOutcome,
  targetPhases,
  worstOf,
} from './phase';

/** `Failed?` is a failed step with `continueOnError`. */
function outcomes(text: string): StepOutcome[] {
  return text
    .split(' ')
    .filter(Boolean)
    .map(word => ({
      state: word.replace('?', '') as StepState,
      failureIgnored: word.endsWith('?'),
    }));
}

describe('worstOf', () => {
  it.each<[string, PromotionPhase]>([
    ['', 'Succeeded'],
    ['Succeeded', 'Succeeded'],
    ['Skipped', 'Succeeded'],
    ['Skipped Succeeded Skipped', 'Succeeded'],
    ['Succeeded Running', 'Running'],
    ['Succeeded Pending', 'Running'],
    ['Errored Pending', 'Running'],
    ['Errored? Running?', 'Running'],
    ['Succeeded Aborted', 'Aborted'],
    ['Aborted Failed', 'Failed'],
    ['Failed Errored', 'Errored'],
    ['Errored Failed Aborted Succeeded', 'Errored'],
    ['Failed Skipped', 'Failed'],
    // Failures with continueOnError are ignored
    ['Failed? Succeeded', 'Succeeded'],
    ['Errored?', 'Succeeded'],
    ['Errored? Failed', 'Failed'],
    // An abort applies to the promotion, not the step
    ['Succeeded Aborted?', 'Aborted'],
  ])('[%s] is %s', (steps, phase) => {
    expect(worstOf(outcomes(steps))).toBe(phase);
  });
});

describe('nextStep', () => {
  it.each<[string, number | undefined]>([
    ['', undefined],
    ['Pending Pending', 0],
    ['Succeeded Pending', 1],
    ['Succeeded Running Pending', 1],
    ['Failed Pending', 1],
    ['Skipped Aborted Errored Failed Succeeded', undefined],
  ])('[%s] continues at %s', (steps, index) => {
    expect(nextStep(outcomes(steps))).toBe(index);
  });
});

describe('hasFailedStep', () => {
  it.each<[string, boolean]>([
    ['', false],
    ['Succeeded Skipped', false],
    ['Failed', true],
    ['Errored Succeeded', true],
    ['Failed? Errored?', false],
    ['Aborted?', true],
  ])('[%s]: %s', (steps, failed) => {
    expect(hasFailedStep(outcomes(steps))).toBe(failed);
  });
});

/** `eu:Failed?` is a failed step of eu with `continueOnError`. */
function ofTargets(text: string, uses = 'git-wait-for-pr') {
  const steps = text.split(' ').map(word => {
    const [target, state] = word.split(':');
    return { target, state: state.replace('?', '') as StepState };
  });
  const definitions = text.split(' ').map((word, index): StepDefinition => ({
    id: `${index}@${steps[index].target}`,
    uses,
    with: {},
    retry: {},
    continueOnError: word.endsWith('?'),
    target: steps[index].target,
  }));
  return { steps, definitions };
}

describe('a promotion with forEachTarget', () => {
  const ANY = 1;
  const ALL = 3;

  it.each<[string, number, PromotionPhase]>([
    ['eu:Succeeded us:Succeeded ap:Succeeded', ALL, 'Succeeded'],
    ['eu:Succeeded us:Succeeded ap:Failed', ALL, 'Failed'],
    ['eu:Succeeded us:Succeeded ap:Failed', 2, 'Succeeded'],
    ['eu:Succeeded us:Failed ap:Failed', 2, 'Failed'],
    ['eu:Succeeded us:Failed ap:Errored', ANY, 'Succeeded'],
    ['eu:Failed us:Errored ap:Failed', ANY, 'Errored'],
    ['eu:Succeeded us:Skipped ap:Failed', 2, 'Succeeded'],
    ['eu:Succeeded us:Failed? ap:Failed', 2, 'Succeeded'],
    // All steps of a target must succeed
    ['eu:Succeeded eu:Failed us:Failed', ANY, 'Failed'],
    // Reaching the required count does not end other targets
    ['eu:Succeeded us:Running ap:Failed', ANY, 'Running'],
    ['eu:Succeeded us:Pending ap:Failed', ANY, 'Running'],
    // An abort applies to all targets
    ['eu:Succeeded us:Aborted ap:Succeeded', ANY, 'Aborted'],
    ['eu:Succeeded us:Aborted ap:Failed', ANY, 'Failed'],
  ])('[%s] with %s required is %s', (text, required, phase) => {
    const { steps, definitions } = ofTargets(text);
    expect(promotionPhase(definitions, steps, required)).toBe(phase);
  });

  it('fails if a step other than a pull request wait fails', () => {
    const { steps, definitions } = ofTargets('eu:Succeeded us:Failed', 'http');
    expect(promotionPhase(definitions, steps, ANY)).toBe('Failed');
  });

  it('requires all targets by default', () => {
    const { steps, definitions } = ofTargets('eu:Succeeded us:Failed');
    expect(promotionPhase(definitions, steps)).toBe('Failed');
    expect(targetPhases(definitions, steps)).toEqual([
      { target: 'eu', phase: 'Succeeded' },
      { target: 'us', phase: 'Failed' },
    ]);
  });
});

describe('nextStepAction', () => {
  const now = new Date('2026-01-10T12:00:00.000Z');
  const at = (seconds: number) =>
    new Date(now.getTime() + seconds * 1000).toISOString();

  /** `eu:Running+5` waits for five seconds. With `!`, it waits for a merge. */
  const turn = (text: string, last?: number) =>
    nextStepAction(
      text.split(' ').map(word => {
        const [, target, state, wait] = /^(\w*):(\w+)([+-]\d+)?/.exec(word)!;
        return {
          uses: word.endsWith('!') ? 'git-wait-for-pr' : 'http',
          target: target || undefined,
          state: state as StepState,
          ...(wait && { wakeAt: at(Number(wait)) }),
        };
      }),
      now,
      last,
    );

  it.each([
    ['the first step', 'eu:Pending eu:Pending us:Pending', undefined, 0],
    [
      'the next step of the same target',
      'eu:Succeeded eu:Pending us:Pending',
      0,
      1,
    ],
    [
      'another target while one waits for a merge',
      'eu:Running+5! eu:Pending us:Pending',
      0,
      2,
    ],
    ['a step that is overdue', 'eu:Running+5! us:Running-1', 0, 1],
    ['a step that is due now', 'eu:Running+0', 0, 0],
    [
      'the step after the last one, for fairness',
      'a:Running-1! b:Running+1! c:Running-1!',
      1,
      2,
    ],
    ['the first step after wrapping around', 'a:Running-1! b:Running+1!', 1, 0],
    ['a target that has already started', 'a:Running+5 b:Running-1', 0, 1],
    ['another target after one has failed', 'eu:Failed us:Pending', 0, 1],
  ])('selects %s', (_, steps, last, index) => {
    expect(turn(steps, last)).toEqual({ index });
  });

  it('sleeps until the first step is due', () => {
    expect(turn('a:Running+9! a:Pending b:Running+3! c:Running+5')).toEqual({
      wakeAt: at(3),
    });
    expect(turn('eu:Running+9 us:Pending')).toEqual({ wakeAt: at(9) });
    expect(turn(':Running+9 :Pending')).toEqual({ wakeAt: at(9) });
  });

  it('returns undefined when all steps have finished', () => {
    expect(turn('a:Succeeded b:Failed')).toBeUndefined();
  });
});

import {
  ago,
  makeDecision,
  makePromotion,
  makeRequirement,
  makeRun,
  makeStage,
  permissions,
} from '../../__testUtils__/build';
import { promoteState } from './promoteState';

const stage = makeStage('prod', 'brave-otter');
const offer = {
  stage,
  decision: makeDecision('prod', 'calm-fox'),
};
const locked = {
  ...stage,
  permissions: { ...stage.permissions, promote: false },
};

describe('promoteState', () => {
  it('is eligible when the decision is Eligible', () => {
    expect(promoteState(offer)).toEqual({ kind: 'eligible' });
  });

  it('is forbidden without the promote permission', () => {
    expect(promoteState({ ...offer, stage: locked })).toEqual({
      kind: 'forbidden',
    });
  });

  it('is refused if any requirement is unmet', () => {
    const unmet = makeRequirement('upstream', { status: 'Unmet' });
    const decision = makeDecision('prod', 'calm-fox', [
      makeRequirement('soak', { status: 'Waiting', until: ago(-5) }),
      unmet,
    ]);
    expect(promoteState({ ...offer, decision })).toEqual({ kind: 'refused' });
  });

  it('is requestable only with the promote permission', () => {
    const waiting = makeRequirement('soak', { status: 'Waiting' });
    const decision = makeDecision('prod', 'calm-fox', [waiting]);
    expect(promoteState({ ...offer, decision }).kind).toBe('requestable');
    expect(
      promoteState({
        ...offer,
        decision,
        stage: { ...stage, permissions: permissions() },
      }),
    ).toEqual({ kind: 'refused' });
  });

  it("is current for the stage's current freight", () => {
    expect(
      promoteState({
        stage,
        decision: makeDecision('prod', 'brave-otter'),
      }),
    ).toEqual({ kind: 'current' });
  });

  it('allows promoting again after a failed deployment', () => {
    expect(
      promoteState({
        stage: makeStage('prod', 'brave-otter', {
          run: makeRun('prod', 'brave-otter', { state: 'Failed' }),
        }),
        decision: makeDecision('prod', 'brave-otter'),
      }),
    ).toEqual({ kind: 'eligible' });
  });

  it.each(['running', 'queued'])(
    'detects a %s promotion of the same freight',
    how => {
      const promotion = makePromotion('prod', 'calm-fox');
      expect(
        promoteState({
          ...offer,
          stage:
            how === 'running'
              ? { ...stage, promotion }
              : { ...stage, queue: [promotion] },
        }),
      ).toEqual({ kind: 'underWay', promotion });
    },
  );

  it('is eligible while other freight is being promoted', () => {
    expect(
      promoteState({
        ...offer,
        stage: { ...stage, promotion: makePromotion('prod', 'brave-otter') },
      }).kind,
    ).toBe('eligible');
  });

  it('distinguishes loading from having no freight', () => {
    const nothing = { ...offer, decision: undefined, freight: undefined };
    expect(promoteState({ ...nothing, checking: true }).kind).toBe('checking');
    expect(promoteState(nothing).kind).toBe('nothing');
  });

  it('has no button for a control flow stage', () => {
    expect(
      promoteState({ ...offer, stage: { ...stage, controlFlow: true } }).kind,
    ).toBe('passesOn');
  });
});

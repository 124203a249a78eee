import { aPromotion, aSnapshot, minutesAgo } from '../__testUtils__/builders';
import { PipelineSnapshot, StageRun, TargetState } from '../model';
import { hasReachedEnvironment } from './reachedEnvironment';

const run = { stage: 'qa', freight: 'f1', environment: 'staging' } as StageRun;

const reported = (
  sender?: string,
  target = 'eu',
): Partial<PipelineSnapshot> => {
  const at = minutesAgo(1);
  const state: TargetState = {
    stage: 'qa',
    target,
    revision: '1.0.0',
    freight: 'f1',
    phase: 'Succeeded',
    drift: false,
    at,
    receivedAt: at,
    sender,
  };
  return { targets: [state] };
};

const wrote = (environment = 'staging') => ({
  promotions: [
    aPromotion('qa', 'f1', 'Succeeded', {
      environment,
      wroteToEnvironment: true,
    }),
  ],
});

describe('freight has reached an environment', () => {
  it.each<[string, string[], Partial<PipelineSnapshot>, boolean]>([
    ['by a write to its resources', [], wrote(), true],
    ['not by a write to another environment', [], wrote('dev'), false],
    ['by a report for its target', [], reported('ci'), true],
    ['not by a report for another target', [], reported('ci', 'lab'), false],
    ['not because nothing changed', [], reported(undefined), false],
    ['by a report from its sender', ['argo*'], reported('argocd', 'lab'), true],
    ['not by a report from another sender', ['argo*'], reported('ci'), false],
    ['not by a write, if it has senders', ['argo*'], wrote(), false],
  ])('%s', (_, senders, facts, expected) => {
    const environmentReporters = { staging: { senders, targets: ['eu'] } };
    const snapshot = aSnapshot([], { ...facts, environmentReporters });
    expect(hasReachedEnvironment(snapshot, run)).toBe(expected);
  });
});

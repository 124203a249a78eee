import { stepCommits } from '@promotions/backstage-plugin-promotions-common/internal';
import { makeStep } from '../../__testUtils__/build';
import { stepProgress } from './stepProgress';

const commit = 'c'.repeat(40);

describe('stepProgress', () => {
  it('returns the running step', () => {
    expect(
      stepProgress([
        makeStep(0, 'repo', 'git-clone', { state: 'Succeeded' }),
        makeStep(1, 'step-2', 'yaml-update', {
          state: 'Running',
          name: 'Set the tag',
        }),
        makeStep(2, 'push', 'git-push'),
      ]),
    ).toEqual({ done: 1, count: 3, step: { index: 2, name: 'Set the tag' } });
  });

  it('returns no step at the end', () => {
    expect(
      stepProgress([makeStep(0, 'fail', 'fail', { state: 'Failed' })]),
    ).toEqual({ done: 1, count: 1, step: undefined });
  });

  it('returns undefined without steps', () => {
    expect(stepProgress([])).toBeUndefined();
  });
});

describe('stepCommits', () => {
  it('merges the outputs for the same commit', () => {
    expect(
      stepCommits([
        makeStep(0, 'repo', 'git-clone', {
          output: { commit: 'a'.repeat(40) },
        }),
        makeStep(1, 'commit', 'git-commit', { output: { commit } }),
        makeStep(2, 'push', 'git-push', { output: { commit, branch: 'main' } }),
        makeStep(3, 'http', 'http', { output: { commit: 'not a hash' } }),
      ]),
    ).toEqual([{ commit, branch: 'main' }]);
  });
});

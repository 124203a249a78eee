import { StepRecord } from '../model';
import { madeBySteps } from './made';

describe('what steps have made', () => {
  const output = {
    commit: 'a'.repeat(40),
    repository: 'https://git.example.com/a',
  };
  const step = (uses: string): Partial<StepRecord> => ({ uses, output });
  const madeBy = (uses: string) => madeBySteps([step(uses) as StepRecord]);

  it('is a commit that was pushed, but none that was only tagged', () => {
    expect(madeBy('git-push')?.commits).toEqual([output]);
    expect(madeBy('git-tag')).toBeUndefined();
  });
});

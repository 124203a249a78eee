import { limitDiffs } from './limitDiffs';

const file = (lines: number) => ({
  repository: 'deploy',
  path: 'values.yaml',
  diff: '+ 1234567\n'.repeat(lines),
});

describe('limitDiffs', () => {
  it('counts earlier files towards the total', () => {
    const earlier = [file(99_990)];

    expect(limitDiffs([file(6), file(6), file(1)], earlier)).toEqual([
      file(6),
      { ...file(4), truncated: true },
      { ...file(0), truncated: true },
    ]);
  });
});

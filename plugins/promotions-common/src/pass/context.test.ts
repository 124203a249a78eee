import { aSnapshot, minutesAgo, someFreight } from '../__testUtils__/builders';
import { StageRun } from '../model';
import { runs } from './__testUtils__/line';
import { aliasOf } from './context';
import { isRunOf } from '../execution/lifecycle/isRunOf';

describe('aliasOf', () => {
  const snapshot = aSnapshot([], { freight: [someFreight('f1')] });

  it('returns the alias', () => {
    expect(aliasOf(snapshot, 'f1')).toBe('alias-f1');
  });

  it('returns an ID prefix for freight that is not in the snapshot', () => {
    expect(aliasOf(snapshot, '0123456789abcdef')).toBe('0123456');
  });
});

describe('isRunOf', () => {
  const run: StageRun = {
    id: 'r1',
    stage: 'prod',
    freight: 'f1',
    state: 'Progressing',
    deploy: 'Progressing',
    verification: 'Pending',
    promotionTasks: 'Pending',
    round: 1,
    message: '',
    startedAt: minutesAgo(5),
  };

  it.each([
    ['the same stay', runs('prod', 'f1', minutesAgo(5)), true],
    ['another stage', runs('dev', 'f1', minutesAgo(5)), false],
    ['other freight', runs('prod', 'f2', minutesAgo(5)), false],
    ['another time', runs('prod', 'f1', minutesAgo(4)), false],
  ])('compares with %s', (_which, entry, belongs) => {
    expect(isRunOf(run, entry)).toBe(belongs);
  });
});

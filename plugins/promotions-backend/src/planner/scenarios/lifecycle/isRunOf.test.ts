import { minutesAgo } from '@promotions/testkit/snapshots';
import { StageRun } from '@promotions/backstage-plugin-promotions-common';
import { isRunOf } from '@promotions/backstage-plugin-promotions-common/internal';
import { runs } from '../../pass/__testUtils__/line';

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

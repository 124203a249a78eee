import { ago, makePromotion, makeRun, makeStage } from '../__testUtils__/build';
import { failedPromotion, isActive, stageStatus } from './stageStatus';

const withRun = (changes: Parameters<typeof makeRun>[2]) =>
  makeStage('dev', 'calm-fox', { run: makeRun('dev', 'calm-fox', changes) });

describe('stageStatus', () => {
  it.each([
    ['verified', makeStage('dev', 'calm-fox')],
    ['empty', makeStage('dev', undefined)],
    ['running', makeStage('dev', 'calm-fox', { run: undefined })],
    ['deploying', withRun({ state: 'Progressing', deploy: 'Progressing' })],
    [
      'verifying',
      withRun({ state: 'Progressing', verification: 'Progressing' }),
    ],
    [
      'finishing',
      withRun({ state: 'Progressing', promotionTasks: 'Progressing' }),
    ],
    ['deployFailed', withRun({ state: 'Failed', deploy: 'Failed' })],
    [
      'verificationFailed',
      withRun({ state: 'Failed', verification: 'Failed' }),
    ],
    ['tasksFailed', withRun({ state: 'Failed', promotionTasks: 'Failed' })],
    [
      'promoting',
      makeStage('dev', 'calm-fox', {
        promotion: makePromotion('dev', 'calm-fox'),
      }),
    ],
    ['passesOn', makeStage('dev', 'calm-fox', { controlFlow: true })],
  ])('is %s', (status, stage) => {
    expect(stageStatus(stage).status).toBe(status);
  });
});

describe('stage state', () => {
  it('is active while a promotion runs, is queued or deploys', () => {
    const promotion = makePromotion('dev', 'calm-fox');
    expect(isActive(makeStage('dev', 'calm-fox'))).toBe(false);
    expect(isActive(makeStage('dev', 'calm-fox', { promotion }))).toBe(true);
    expect(isActive(makeStage('dev', 'calm-fox', { queue: [promotion] }))).toBe(
      true,
    );
    expect(isActive(withRun({ state: 'Progressing' }))).toBe(true);
  });

  it('reports a failed promotion until other freight enters', () => {
    const failed = makePromotion('dev', 'calm-fox', {
      phase: 'Failed',
      finishedAt: ago(10),
    });
    const stage = makeStage('dev', 'brave-otter', { lastPromotion: failed });
    expect(failedPromotion(stage)).toBe(failed);
    expect(
      failedPromotion({
        ...stage,
        current: [{ ...stage.current[0], since: ago(5) }],
      }),
    ).toBeUndefined();
    expect(
      failedPromotion({
        ...stage,
        lastPromotion: { ...failed, phase: 'Aborted' },
      }),
    ).toBeUndefined();
  });
});

import { mockServices } from '@backstage/backend-test-utils';
import { CommitHistory } from '@promotions/backstage-plugin-promotions-node';
import { pipeline } from '@promotions/testkit/fixtures';
import { outboundTo } from '@promotions/testkit/engine';
import { Comparer } from './Comparer';

const UNREAD = { message: 'The commits cannot be read now. Try again later.' };

/** One more than are read at a time. */
async function compareFive() {
  const signals: AbortSignal[] = [];
  const compare: CommitHistory['compare'] = ({ signal }) =>
    new Promise(() => signals.push(signal));
  const comparer = new Comparer({
    known: () => [{ held: async () => [], compare }],
    outboundFor: () => outboundTo(),
    timeoutMs: 1_000,
    logger: mockServices.logger.mock(),
  });
  const snapshot = {
    pipelineId: 'p',
    entityRef: 'component:default/shop',
    entity: {},
    pipeline: pipeline(),
  };
  const answers: unknown[] = [];
  for (const repository of 'abcde') {
    void comparer
      .compare({ snapshot, repository, from: '1', to: '2', limit: 1 })
      .then(answer => answers.push(answer));
  }
  await jest.advanceTimersByTimeAsync(0);
  return { comparer, signals, answers };
}

describe('a module that ignores its signal while it compares', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('loses its turn when the time is over', async () => {
    const { signals, answers } = await compareFive();
    await jest.advanceTimersByTimeAsync(2_000);
    expect(answers).toEqual(Array(5).fill(UNREAD));
    expect(signals.filter(signal => signal.aborted)).toHaveLength(5);
  });

  it('is neither waited for nor asked again after a stop', async () => {
    const { comparer, signals, answers } = await compareFive();
    comparer.stop();
    await jest.advanceTimersByTimeAsync(0);
    expect(answers).toEqual(Array(5).fill(UNREAD));
    expect(signals.map(signal => signal.aborted)).toEqual(Array(4).fill(true));
  });
});

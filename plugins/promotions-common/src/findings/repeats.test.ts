import { Finding } from '../model';
import { omitRepeats } from './repeats';

const wait = {
  kind: 'awaitRollback',
  text: 'A policy rolls back.',
  freight: [],
};

const finding = (kind: string, message: string, more?: object) =>
  ({
    kind,
    title: `${kind}.`,
    summary: `${kind}: ${message}`,
    cause: { message },
    actions: [wait],
    ...more,
  }) as unknown as Finding;

it('lists each cause and each action once', () => {
  const all = omitRepeats([
    finding('unhealthy', 'The check returned 503.', {
      cause: {
        message: 'The check returned 503.',
        conditions: [{ type: 'Healthy' }],
      },
    }),
    finding('deploying', 'Unhealthy (The check returned 503). Waiting.', {
      detailOf: 'unhealthy',
    }),
    finding('rollbackDue', 'prod will be rolled back.'),
  ]);

  expect(all.map(it => [it.summary, it.actions.length])).toEqual([
    ['unhealthy: The check returned 503.', 1],
    ['deploying.', 0],
    ['rollbackDue.', 0],
  ]);
});

it('keeps a cause that only has the words of another', () => {
  const all = omitRepeats([
    finding('originFailing', 'The request timed out.'),
    finding('promotionFailed', 'The request timed out. It was the push.'),
  ]);

  expect(all[1].cause.message).toBe('The request timed out. It was the push.');
});

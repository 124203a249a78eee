import { Finding } from '../model';
import { omitRepeats } from './repeats';

const wait = {
  kind: 'awaitRollback',
  text: 'A policy rolls back.',
  freight: [],
};

const finding = (kind: string, message: string) =>
  ({
    kind,
    title: `${kind}.`,
    summary: `${kind}: ${message}`,
    cause: { message },
    actions: [wait],
  }) as unknown as Finding;

it('lists each cause and each action once', () => {
  const all = omitRepeats([
    finding('unhealthy', 'The check returned 503.'),
    finding('deploying', 'Unhealthy (The check returned 503). Waiting.'),
    finding('rollbackDue', 'prod will be rolled back.'),
  ]);

  expect(all.map(it => [it.summary, it.actions.length])).toEqual([
    ['unhealthy: The check returned 503.', 1],
    ['deploying: Waiting.', 0],
    ['rollbackDue.', 0],
  ]);
});

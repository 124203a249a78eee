import { StoredDesiredState } from '@promotions/backstage-plugin-promotions-common/internal';
import { PlannedPush } from '@promotions/backstage-plugin-promotions-node/internal';
import { stage } from '@promotions/testkit/fixtures';
import { Mask } from '../secrets/Mask';
import type { WorkSession } from '../session/session';
import { PushGuard } from './PushGuard';

const repository = 'https://git.example/shop/deploy';
const staging: StoredDesiredState = {
  stage: 'staging',
  repository,
  branch: 'staging',
  commit: 'a',
  fields: [],
  freight: ['F1'],
};

/** A push without changes. The store and the clone are simulated. */
const push = {
  repository,
  branch: 'prod',
  clonedBranch: 'prod',
  base: 'b',
  head: 'c',
  reader: {
    changedPaths: async () => [],
    read: async (commits: string[]) => commits.map(() => new Map()),
  },
} as unknown as PlannedPush;

/** An automatic promotion, whose push follows a step that has written. */
function automaticPush(uses: string, observe: jest.Mock) {
  const guard = new PushGuard(
    {
      readDesiredStates: async () => [staging],
      readWritingSteps: async () => [],
      savePushRecord: jest.fn(),
    },
    {
      observe,
      readCommit: jest.fn(),
      recordBaselines: jest.fn(),
      freightFor: jest.fn(),
    },
  );
  const session = {
    ref: { id: 'P1' },
    plan: {
      stage: {
        ...stage('prod'),
        promotion: { vars: {}, steps: [{ uses, with: {} }] },
      },
    },
    promotion: { trigger: 'policy' },
    freight: ['F1'],
    facts: { pipeline: {}, entity: {}, freight: [] },
    host: {
      beforeEffect: async () => {},
      runner: (name: string) =>
        name === 'oci-copy' ? { writes: () => 'artifacts' } : {},
    },
    steps: [{ uses, left: [{ revision: 'a' }] }, { uses: 'git-push' }],
  } as unknown as WorkSession;
  const stop = new AbortController();
  const step = { index: 1, mask: new Mask([]), signal: stop.signal };
  return { session, stop, check: () => guard.beforePush(session, step, push) };
}

it.each([
  ['oci-copy', ['prod', 'staging']],
  ['git-push', ['prod']],
])('an automatic push after %s checks %j for changes', async (uses, stages) => {
  const observe = jest.fn();

  await automaticPush(uses, observe).check();

  expect(observe.mock.calls[0][1].scopes).toMatchObject(
    stages.map(name => ({ stage: name })),
  );
});

describe('the record of a step that checks for outside changes', () => {
  it('is unchanged if the push may go ahead, even by a later abort', async () => {
    const observe = jest.fn();
    const { session, stop, check } = automaticPush('git-push', observe);
    observe.mockImplementation(() =>
      expect(session.steps[1].left).toBeUndefined(),
    );

    await check();
    stop.abort();

    expect(session.steps[1].left).toBeUndefined();
  });

  it('shows that nothing was written if the check fails', async () => {
    const observe = jest.fn().mockRejectedValue(new Error('Aborted'));
    const { session, check } = automaticPush('git-push', observe);

    await expect(check()).rejects.toThrow('Aborted');

    expect(session.steps[1].left).toEqual([]);
  });

  it('shows that nothing was written if the step is stopped while git hangs', async () => {
    const observe = jest.fn();
    const { session, stop, check } = automaticPush('git-push', observe);
    await new Promise(started => {
      observe.mockImplementation(() => new Promise(() => started(undefined)));
      void check();
    });

    stop.abort();

    expect(session.steps[1].left).toEqual([]);
  });
});

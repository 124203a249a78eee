import { JsonObject } from '@backstage/types';
import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { desiredStateAfter } from '@promotions/backstage-plugin-promotions-common/internal';
import { httpRunner } from '../steps/http/http';

type Step = Pick<StepRecord, 'uses'> &
  Partial<StepRecord> & { with?: JsonObject };

const left = [{ revision: 'a'.repeat(40) }];
const clone: Step = { uses: 'git-clone' };
const push: Step = { uses: 'git-push', left };
const branch = 'promotions/shop/prod/01JG0000000000000000000000';
const generated: Step = { ...push, left: [{ ...left[0], branch }] };
const post: Step = { uses: 'http', with: { method: 'POST' } };
const failed = { state: 'Failed' } as const;
const skipped = { state: 'Skipped', attempts: 0 } as const;

describe('the desired state after a promotion that did not succeed', () => {
  it.each<[string, Step[], string | undefined]>([
    [
      'a failed clone',
      [
        { ...clone, ...failed },
        { uses: 'git-push', ...skipped },
      ],
      undefined,
    ],
    [
      'a push, and a failed sync',
      [clone, push, { uses: 'argocd-sync', ...failed }],
      'Changed',
    ],
    [
      'a step that failed after writing',
      [{ uses: 'argocd-update', left, ...failed }],
      'Changed',
    ],
    [
      'a push to a generated branch, and a failed request to propose it',
      [generated, { ...post, ...failed }],
      undefined,
    ],
    [
      'a failed push to a generated branch',
      [{ uses: 'git-push', with: { generateTargetBranch: true }, ...failed }],
      undefined,
    ],
    [
      'a request that was opened over HTTP, and may be merged',
      [generated, post, { ...post, ...failed }],
      'Unknown',
    ],
    [
      'a push whose expression generated no branch',
      [
        { ...push, with: { generateTargetBranch: '${{ vars.review }}' } },
        { ...post, ...failed },
      ],
      'Changed',
    ],
    ['a failed GET', [{ uses: 'http', ...failed }], undefined],
    [
      'a failed POST',
      [{ uses: 'http', with: { method: 'POST' }, ...failed }],
      'Unknown',
    ],
    [
      'a rejected approval',
      [{ uses: 'wait-for-approval', ...failed }],
      undefined,
    ],
    [
      'a push that changed nothing',
      [
        { ...push, left: [{ ...left[0], unchanged: true }] },
        { uses: 'wait', ...failed },
      ],
      undefined,
    ],
    [
      'a pull request that was closed',
      [push, { uses: 'git-open-pr' }, { uses: 'git-wait-for-pr', ...failed }],
      undefined,
    ],
    [
      'a pull request that was merged',
      [
        push,
        { uses: 'git-open-pr' },
        { uses: 'git-wait-for-pr', left },
        { uses: 'http', ...failed },
      ],
      'Changed',
    ],
  ])('%s', (_, steps, expected) => {
    const records = steps.map((step, index): StepRecord => ({
      index,
      id: `step-${index}`,
      state: 'Succeeded',
      attempts: 1,
      consecutiveErrors: 0,
      ...step,
    }));
    const runner = (uses: string) =>
      uses === 'http'
        ? httpRunner
        : { preview: uses === 'git-clone', passive: /wait|open-pr/.test(uses) };
    const definitions = steps.map(step => ({ with: {}, ...step }));
    expect(desiredStateAfter(records, definitions, runner)).toBe(expected);
  });
});

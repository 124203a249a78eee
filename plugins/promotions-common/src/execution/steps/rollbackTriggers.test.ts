import { Stage } from '../../model';
import { listRollbackTriggers } from './rollbackTriggers';

const POLL = { successExpression: 'true', failureExpression: 'false' };

/** `poll` is an `http` step that waits for a CI job. */
function stageWith(kinds: string): Stage {
  const steps = kinds
    .split(' ')
    .map(uses =>
      uses === 'poll' ? { uses: 'http', with: POLL } : { uses, with: {} },
    );
  return { promotion: { steps } } as Stage;
}

it.each([
  ['git-push http', false],
  ['git-merge-pr notify', false],
  ['argocd-update http', false],
  ['http wait-for-deployment', false],
  ['git-push argocd-sync poll', false],
  ['http', true],
  ['kubernetes-job', true],
  ['git-push http poll', true],
])(
  'by default, a failed step of `%s` starts a rollback: %s',
  (kinds, expected) => {
    const triggers = listRollbackTriggers({ enabled: true }, stageWith(kinds));

    expect(triggers).toEqual([
      'deployment',
      'verification',
      'health',
      ...(expected ? ['steps'] : []),
    ]);
  },
);

it('follows `rollbackOn`, whatever the steps are', () => {
  const setting = { enabled: true, triggers: ['steps' as const] };

  expect(listRollbackTriggers(setting, stageWith('git-push'))).toEqual([
    'steps',
  ]);
});

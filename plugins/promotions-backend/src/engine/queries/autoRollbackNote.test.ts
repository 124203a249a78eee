import { Policy } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  aPolicy,
  boardStages,
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';

interface Step {
  uses: string;
  id?: string;
  if?: string;
  continueOnError?: boolean;
}

describeAnyDatabase('the note on steps after the deployment', databases => {
  async function stageWith(
    steps: Array<string | Step>,
    policy: Partial<Policy> = {},
  ) {
    const promotion = {
      steps: steps.map(it => (typeof it === 'string' ? { uses: it } : it)),
    };
    const [dev] = await boardStages(
      await createTestEngine(databases, {
        pipeline: singleStagePipeline({ stage: { promotion } }),
        policies: [aPolicy('careful', { autoRollback: true, ...policy })],
      }),
    );
    return dev;
  }

  it('names the step, its effect and the remedies, and adds no finding', async () => {
    const steps = ['git-push', 'argocd-sync', { uses: 'http', id: 'chat' }];
    const dev = await stageWith(steps);
    expect(dev.autoRollback.message).toBe(
      "If a deployment, a verification, a health check or a step fails and the failure lasts 1m, the policy careful rolls dev back once, to the last good version. The step `chat` runs after the deployment. If it fails, dev is rolled back. To avoid this, set `continueOnError` on the step, or set the policy's `rollbackOn` without `steps`.",
    );

    const without = await stageWith(steps, { rollbackOn: ['health'] });
    expect(without.autoRollback.message).not.toContain('chat');
    expect(dev.findings).toEqual(without.findings);
  });

  it.each([
    [['git-push', 'notify'], 'step `notify` runs'],
    [
      ['git-push', 'git-open-pr', 'git-wait-for-pr', 'http'],
      'step `http` runs',
    ],
    [['http', 'wait-for-deployment', 'notify'], 'step `notify` runs'],
    [
      ['git-push', 'flux-reconcile', 'http', 'flux-reconcile', 'notify'],
      'steps `http` and `notify` run',
    ],
  ])('is shown for %j', async (steps, text) => {
    expect((await stageWith(steps)).autoRollback.message).toContain(text);
  });

  it.each<[Array<string | Step>]>([
    [['git-push', 'http', 'argocd-sync']],
    [['git-push', 'wait', 'wait-for-condition']],
    [['git-push', 'git-open-pr', 'git-merge-pr', 'git-wait-for-pr']],
    [['git-push', 'git-open-pr', 'notify']],
    [['git-push', { uses: 'notify', continueOnError: true }]],
    [['git-push', { uses: 'notify', if: 'failure()' }]],
    [['http', 'notify']],
  ])('is not shown for %j', async steps => {
    expect((await stageWith(steps)).autoRollback.message).toMatch(
      /last good version\.$/,
    );
  });
});

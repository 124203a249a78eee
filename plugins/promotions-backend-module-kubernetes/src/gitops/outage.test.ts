import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { overKubernetes } from '../__testUtils__/overKubernetes';
import { argoCdSync, argoCdUpdate } from '../argocd/steps';
import { ClusterError, Clusters } from '../cluster';
import { fluxReconcile } from '../flux/reconcile';

const unreachable = {
  connect: () => Promise.reject(new ClusterError('No response.')),
} as unknown as Clusters;

it.each<[string, StepRunner, object]>([
  ['argocd-sync', argoCdSync(overKubernetes(unreachable)), {}],
  [
    'argocd-update',
    argoCdUpdate(overKubernetes(unreachable)),
    { sources: [{ targetRevision: '2' }] },
  ],
  ['flux-reconcile', fluxReconcile(unreachable), { kind: 'Kustomization' }],
])(
  '%s reports a pending rollout while the cluster is down',
  async (_, runner, more) => {
    const place = { cluster: 'main', namespace: 'apps', name: 'shop' };
    const config = runner.schema.config.parse({ ...place, ...more });
    for (const lastOutput of [undefined, { rollout: 'running' }]) {
      const context = { ...createMockStepContext({ config }), lastOutput };
      const { status, output } = await runner.run(context);
      expect(status).toBe('Running');
      expect(runner.schema.output?.parse(output)).toMatchObject({
        rollout: 'pending',
      });
    }
  },
);

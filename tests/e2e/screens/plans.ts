import { callOrThrow, stageAfter, TestPipeline } from '../TestPipeline';
import { scene } from './scenes';
import { Screen } from './Screen';

/** A request that waits for approval, and whose version has been edited since. */
const changedPlan = scene(async demo => {
  const region = '${{ freight.metadata.region }}';
  const pipeline = await TestPipeline.create(demo, 'gift-wrap', [
    stageAfter([], 'dev', {
      environment: 'development',
      gates: [{ name: 'release', approval: {} }],
      promotion: {
        manual: true,
        steps: [{ uses: 'compose-output', with: { region } }],
      },
    }),
  ]);
  const freight = await pipeline.addVersion('1.0.0');
  const id = await pipeline.promote(freight, 'dev');
  await callOrThrow(
    demo,
    'rita',
    `/pipelines/${pipeline.id}/freight/${freight}`,
    {
      method: 'PATCH',
      body: { metadata: { region: 'eu' } },
    },
  );
  return id;
});

/** A request with one of two approvals, given before the version was edited. */
const staleApproval = scene(async demo => {
  const region = '${{ freight.metadata.region }}';
  const approval = { count: 2, preventSelfApproval: false };
  const pipeline = await TestPipeline.create(demo, 'gift-card', [
    stageAfter([], 'dev', {
      gates: [{ name: 'release', approval }],
      promotion: {
        manual: true,
        steps: [{ uses: 'compose-output', with: { region } }],
      },
    }),
  ]);
  const freight = await pipeline.addVersion('1.0.0');
  const id = await pipeline.promote(freight, 'dev');
  const route = `/pipelines/${pipeline.id}`;
  await callOrThrow(demo, 'rita', `${route}/approvals`, {
    body: { stage: 'dev', freight, gate: 'release', decision: 'approve' },
  });
  await callOrThrow(demo, 'rita', `${route}/freight/${freight}`, {
    method: 'PATCH',
    body: { metadata: { region: 'eu' } },
  });
  return id;
});

export const planScreens: Screen[] = [
  {
    name: 'plan confirmation',
    path: changedPlan(id => `/promotions/runs/${id}`),
    ready: 'text=Changes since the request',
  },
  {
    name: 'request page with a stale approval',
    path: staleApproval(id => `/promotions/runs/${id}`),
    ready: 'text=Changes since approval',
  },
];

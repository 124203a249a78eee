import { toWorkloadState } from '../workloads/state';
import { WorkloadReader } from '../workloads/WorkloadReader';
import { chooseImage } from './chooseImage';
import { KubernetesSource } from './KubernetesSource';
import { Member } from './member';
import { DEFAULT_STAGES } from './settings';

const labels = { 'backstage.io/kubernetes-id': 'shop' };
const entity = {
  kind: 'Component',
  metadata: { name: 'shop', annotations: labels },
};

const web = toWorkloadState('Deployment', {
  metadata: { name: 'web', namespace: 'shop', labels },
  spec: {
    template: {
      spec: {
        containers: [{ image: 'nginx:1.29' }],
        initContainers: [{ image: 'acme/site:2.0' }],
      },
    },
  },
} as never);

/** Each of the listed clusters has the workload. */
async function findMembers(clusters: string[], previous: Member[] = []) {
  const reader = { select: async () => ({ workloads: [web], refused: [] }) };
  const source = new KubernetesSource(
    { clusters: ['*'], namespaces: ['*'], entities: () => true } as never,
    { rows: DEFAULT_STAGES, key: 'stages' },
    { listNames: async () => clusters },
    reader as unknown as WorkloadReader,
  );
  return (await (await source.read()).findMembers(entity, previous)).members;
}

it('keeps the members of a cluster that Backstage omits from its list', async () => {
  const before = await findMembers(['dev', 'prod']);

  expect((await findMembers(['dev'], before)).map(it => it.cluster)).toEqual([
    'dev',
    'prod',
  ]);
});

it('lets the annotation name the image of an init container', async () => {
  const members = await findMembers(['dev']);
  const choose = (annotation?: string) => [
    ...chooseImage(members, 'shop', annotation).repositories.values(),
  ];

  expect([choose('acme/site'), choose()]).toEqual([['acme/site'], ['nginx']]);
});

import { singleStagePipeline } from '@promotions/testkit/engine';
import { kindOf, marksOf } from './fingerprint';

function listFileMarks(team: string, repository = team) {
  const steps = [
    {
      uses: 'git-clone',
      with: { url: `https://git.example.com/${repository}.git` },
    },
    {
      uses: 'helm-update-chart',
      with: {
        path: 'charts/app',
        charts: [{ repository: 'oci://registry.example.com/charts' }],
      },
    },
  ];
  const pipeline = singleStagePipeline({ stage: { promotion: { steps } } });
  return marksOf({
    id: team,
    entityRef: `component:default/${team}`,
    ref: team,
    entity: {},
    pipeline,
  }).filter(it => kindOf(it) === 'writtenFile');
}

it('marks a file by the repository that is cloned, and not by a registry that two teams share', () => {
  const orders = listFileMarks('orders');
  const shared = (others: string[]) => orders.filter(it => others.includes(it));

  expect(shared(listFileMarks('payments'))).toEqual([]);
  expect(shared(listFileMarks('renamed', 'orders'))).not.toEqual([]);
});

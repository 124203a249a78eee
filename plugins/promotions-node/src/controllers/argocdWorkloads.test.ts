import { listGivenImages } from './argocdWorkloads';

const deployment = { kind: 'Deployment', images: ['shop:2'] };
const cronJob = { kind: 'CronJob', images: ['shop:1'] };
const hook = { kind: 'Job', hookType: 'PreSync', images: ['shop:3'] };
const pruned = { kind: 'Deployment', status: 'Pruned', images: ['shop:0'] };

describe('listGivenImages', () => {
  it.each([
    ['the long-running workloads', [hook, cronJob, deployment, pruned], 2],
    ['the CronJob if there are none', [hook, cronJob], 1],
    ['the hook of a sync that got no further', [hook], 3],
  ])('lists the images of %s', (_title, results, tag) => {
    expect(listGivenImages({ results })).toEqual([`shop:${tag}`]);
  });

  it('lists none of a dry run', () => {
    expect(listGivenImages({ results: [deployment], dryRun: true })).toEqual(
      [],
    );
  });
});

import { listGivenImages, listStillGiven } from './argocdWorkloads';

const deployment = { kind: 'Deployment', images: ['shop:2'] };
const cronJob = { kind: 'CronJob', images: ['shop:1'] };
const hook = { kind: 'Job', hookType: 'PreSync', images: ['shop:3'] };
const pruned = { kind: 'Deployment', status: 'Pruned', images: ['shop:0'] };

describe('listStillGiven', () => {
  const edited = { results: [deployment], images: ['shop:3', 'proxy:1'] };

  it('follows an edit that a later commit has made permanent', () => {
    const facts = { ...edited, sync: 'Synced' };
    expect(listStillGiven(facts, { isApplied: true, isHealthy: true })).toEqual(
      ['shop:3'],
    );
  });

  it('lists nothing while edited workloads are not healthy', () => {
    const facts = { ...edited, sync: 'OutOfSync' };
    expect(
      listStillGiven(facts, { isApplied: true, isHealthy: false }),
    ).toEqual([]);
  });

  it('keeps the image of a sync whose pods have not started', () => {
    const facts = { ...edited, sync: 'Synced' };
    expect(
      listStillGiven(facts, { isApplied: true, isHealthy: false }),
    ).toEqual(['shop:2']);
  });
});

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

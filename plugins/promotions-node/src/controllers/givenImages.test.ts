import { argoCdFacts } from './argocdFacts';
import { argoCdState } from './argocdState';

const [SYNCED, NEXT] = ['a', 'b'].map(it => it.repeat(40));

/** The last sync applied `shop:2`, and the only pod has `shop:1`. */
function findGiven(kind: string, phase: string, revision: string) {
  const resource = { kind, name: 'shop', status: 'Synced' };
  const resources = [{ ...resource, images: ['shop:2'] }];
  const status = {
    sync: { status: 'Synced', revision },
    health: { status: 'Healthy' },
    summary: { images: ['shop:1'] },
    resources: [resource],
    operationState: {
      phase,
      operation: { sync: { revision } },
      syncResult: { revision: SYNCED, resources },
    },
  };
  return argoCdState(argoCdFacts({ status })).deployment?.givenImages;
}

it("takes a CronJob's image, and not that of its last run", () => {
  expect(findGiven('CronJob', 'Succeeded', SYNCED)).toEqual(['shop:2']);
});

it("takes a healthy Deployment's pods after an edit", () => {
  expect(findGiven('Deployment', 'Succeeded', SYNCED)).toEqual(['shop:1']);
});

it('ignores the result of the previous sync in a running one', () => {
  expect(findGiven('Deployment', 'Running', SYNCED)).toEqual(['shop:2']);
  expect(findGiven('Deployment', 'Running', NEXT)).toEqual([]);
});

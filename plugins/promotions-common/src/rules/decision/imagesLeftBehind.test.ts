import {
  aCondition,
  aRequest,
  aSnapshot,
  aStage,
  currentlyIn,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { createDecider } from './decide';

const PROD = aStage('prod', { freight: [aRequest({ stages: ['staging'] })] });

const running = (stage: string, tag: string) =>
  aCondition(stage, 'Kubernetes', 'True', {
    workloads: [`acme/server:${tag}`, `acme/worker:${tag}`, 'redis:7.4'].map(
      image => ({
        owner: stage,
        kind: 'Deployment',
        name: image,
        images: [image],
      }),
    ),
  });

const artifactsOf = (names: string[], tag: string) =>
  names.map(name => ({
    kind: 'image' as const,
    name,
    repository: `acme/${name}`,
    tag,
  }));

function listNotes(names: string[], promotionId?: string) {
  const freight = someFreight('new', {
    artifacts: artifactsOf(names, '1.1.0'),
    status: {
      currentlyIn: currentlyIn({ staging: 60 }),
      verifiedIn: verifiedIn({ staging: 0 }),
    },
  });
  const old = someFreight('old', { artifacts: artifactsOf(names, '1.0.0') });
  const snapshot = aSnapshot([aStage('staging'), PROD], {
    freight: [freight, old],
    current: [
      {
        stage: 'prod',
        origin: 'app',
        freight: 'old',
        since: minutesAgo(90),
        promotionId,
      },
    ],
    conditions: [running('staging', '1.1.0'), running('prod', '1.0.0')],
  });
  return createDecider(snapshot, NOW, {})(PROD, freight).notes;
}

describe('an image that an earlier stage runs with the same tag', () => {
  it('is named if the version does not contain it', () => {
    expect(listNotes(['server'])).toEqual([
      {
        kind: 'imageStaysBehind',
        message: expect.stringMatching(/runs worker with .* stays at 1\.0\.0/),
      },
    ]);
  });

  it('is not named if the version contains it', () => {
    expect(listNotes(['server', 'worker'])).toBeUndefined();
  });

  it('is not named if the last promotion has written it too', () => {
    expect(listNotes(['server'], 'p1')).toBeUndefined();
  });
});

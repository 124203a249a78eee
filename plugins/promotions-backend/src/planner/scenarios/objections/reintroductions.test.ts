import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  PipelineSnapshot,
  selectCandidates,
  createDecider,
  decide,
  hideStages,
  reintroductions,
  snapshotIndex,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { planObjections } from '../../pass/objections';

const mark = { at: minutesAgo(5), by: 'user:default/ada', promotionId: 'p' };

function release(id: string, age: number, tags: Record<string, string>) {
  return someFreight(id, {
    createdAt: minutesAgo(age),
    artifacts: Object.entries(tags).map(([name, tag]) => ({
      kind: 'image',
      name,
      repository: `ghcr.io/acme/${name}`,
      tag,
    })),
  });
}

const good = release('good', 50, { api: '1.0.0', web: '1.0.0', job: '1.0.0' });
const bad = release('bad', 40, { api: '2.0.0', web: '2.0.0', job: '1.0.0' });
bad.status.rolledBackFrom = { prod: mark };
const same = release('same', 30, { api: '2.0.0', web: '2.0.0', job: '3.0.0' });
const fixed = release('fixed', 20, {
  api: '2.0.0',
  web: '3.0.0',
  job: '1.0.0',
});

const prod = aStage('prod');

function snapshotWith(current: string, more: Partial<PipelineSnapshot> = {}) {
  return aSnapshot([prod], {
    freight: [good, bad, same],
    current: [
      { stage: 'prod', origin: 'app', freight: current, since: mark.at },
    ],
    ...more,
  });
}

const namesIn = (snapshot: PipelineSnapshot, freight = same) =>
  reintroductions(snapshotIndex(snapshot), prod, freight).flatMap(
    it => it.artifacts,
  );

describe('reintroductions', () => {
  it('finds only freight that has all removed images', () => {
    expect(namesIn(snapshotWith('good'))).toEqual(['api 2.0.0', 'web 2.0.0']);
    expect(namesIn(snapshotWith('good'), fixed)).toEqual([]);
  });

  it('distinguishes a rebuilt tag from a new tag of the same build', () => {
    const build = (id: string, age: number, tag: string, digit: string) => {
      const freight = release(id, age, { api: tag });
      const digest = `sha256:${digit.repeat(64)}`;
      return { ...freight, artifacts: [{ ...freight.artifacts[0], digest }] };
    };
    const marked = { ...build('bad', 40, '2.0.0', '1'), status: bad.status };
    const snapshot = snapshotWith('good', { freight: [good, marked] });
    expect(namesIn(snapshot, build('new', 30, '2.0.0', '2'))).toEqual([]);
    expect(namesIn(snapshot, build('new', 30, '2.0.1', '1'))).toEqual([
      'api 2.0.0',
    ]);
  });

  it('applies from the request of a rollback', () => {
    const snapshot = snapshotWith('bad', {
      freight: [good, { ...bad, status: good.status }, same],
      promotions: [
        aPromotion('prod', 'good', 'Pending', { rollbackOf: 'bad' }),
      ],
    });
    expect(namesIn(snapshot)).toEqual(['api 2.0.0', 'web 2.0.0']);
  });

  it.each([
    ['Running', 20, ['next']],
    ['Running', 5, []],
    ['Pending', 20, []],
  ] as const)(
    'aborts, for a %s rollback of 10 minutes ago, a request of %i minutes ago: %j',
    (phase, age, aborted) => {
      const rolledBackFrom = {
        prod: { ...mark, at: minutesAgo(1), requestedAt: minutesAgo(10) },
      };
      const status =
        phase === 'Running' ? { ...good.status, rolledBackFrom } : good.status;
      const snapshot = snapshotWith('bad', {
        freight: [good, { ...bad, status }, same],
        current: [
          {
            stage: 'prod',
            origin: 'app',
            freight: 'bad',
            since: minutesAgo(30),
          },
        ],
        promotions: [
          aPromotion('prod', 'good', phase, {
            id: 'p',
            rollback: { from: ['bad'] },
          }),
          aPromotion('prod', 'same', 'Pending', {
            id: 'next',
            createdAt: minutesAgo(age),
          }),
        ],
      });
      const decider = createDecider(snapshot, NOW);
      const { promotionsUpdated } = planObjections({
        snapshot,
        now: NOW,
        newId: () => 'id',
        decide: decider,
      });
      expect(promotionsUpdated.map(({ id }) => id)).toEqual(aborted);
    },
  );

  it('follows git after a rollback by hand', () => {
    const desiredStates = [
      { stage: 'prod', freight: ['good'] },
    ] as PipelineSnapshot['desiredStates'];
    expect(namesIn(snapshotWith('bad', { desiredStates }))).toEqual([
      'api 2.0.0',
      'web 2.0.0',
    ]);
  });

  it('names the artifacts, but not a hidden stage', () => {
    const decision = decide({
      snapshot: snapshotWith('good'),
      stage: prod,
      freight: same,
      now: NOW,
    });
    expect(hideStages(decision, () => true).warnings).toMatchObject([
      {
        message:
          'It contains api 2.0.0 and web 2.0.0. Rolled back in a stage that you cannot view.',
      },
    ]);
  });

  it('stops a policy that promotes origins together', () => {
    const stage = {
      ...prod,
      freight: [...prod.freight, { ...prod.freight[0], origin: 'config' }],
      promotion: { ...prod.promotion, together: true },
    };
    const config = someFreight('config', { origin: 'config' });
    const snapshot = aSnapshot([stage], {
      freight: [good, bad, same, config],
      current: snapshotWith('good').current,
      autoPromotion: { prod: { enabled: true } },
    });
    const stopped = {
      promote: null,
      message: expect.stringMatching(/it contains api 2.0.0 and web 2.0.0/),
    };
    expect(selectCandidates({ snapshot, stage, now: NOW })).toMatchObject([
      stopped,
      stopped,
    ]);
  });
});

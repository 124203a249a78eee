import {
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import { Artifact, Stage } from '../../model';
import { whyOverChangeLimit } from './changeLimit';
import { selectCandidates } from './selectCandidates';

type Limit = Stage['promotion']['maxAutoChange'];

/** `1.0.0 @12345678` is an image with that tag, and an untagged commit. */
function freightOf(versions: string, index: number) {
  const artifacts = versions.split(' ').map((text, n): Artifact => {
    const common = { name: `a${n}`, repository: `example.com/a${n}` };
    return text.startsWith('@')
      ? { ...common, kind: 'commit', commit: text.slice(1) }
      : { ...common, kind: 'image', tag: text };
  });
  const freight = someFreight(versions, { createdAt: minutesAgo(30 - index) });
  const status = { ...freight.status, verifiedIn: verifiedIn({ staging: 0 }) };
  return { ...freight, artifacts, status };
}

/** Prod runs the first version, and staging the last. */
function situation(versions: string[], policy: Limit, document?: Limit) {
  const stage = aStage('prod', {
    freight: [aRequest({ stages: ['staging'] })],
  });
  stage.promotion.maxAutoChange = document;
  const freight = versions.map(freightOf);
  const runs = (name: string, at: number) => ({
    stage: name,
    origin: 'app',
    freight: versions.at(at)!,
    since: minutesAgo(5),
  });
  const snapshot = aSnapshot([aStage('staging'), stage], {
    freight,
    current: [runs('prod', 0), runs('staging', -1)],
    autoPromotion: {
      prod: { enabled: true, policy: 'small', maxAutoChange: policy },
    },
  });
  return { snapshot, stage, now: NOW };
}

describe('maxAutoChange', () => {
  const versions = ['1.9.0', '1.9.1', '1.9.2', '1.10.0', '2.0.0'];

  it.each<[Limit, Limit, string]>([
    [undefined, undefined, '2.0.0'],
    ['minor', undefined, '1.10.0'],
    [undefined, 'minor', '1.10.0'],
    ['patch', 'minor', '1.9.2'],
    ['minor', 'patch', '1.9.2'],
  ])(
    'with %s in the policy and %s in the document, promotes %s',
    (policy, document, promote) => {
      expect(
        selectCandidates(situation(versions, policy, document)),
      ).toMatchObject([{ promote }]);
    },
  );

  it('measures from the older version that a revert has restored', () => {
    const { snapshot, stage } = situation(['2.0.0', '1.9.0', '2.0.1'], 'patch');
    const [promoted, restored, next] = snapshot.freight;
    const place = { stage: 'prod', repository: 'deploy', branch: 'main' };
    const reverted = {
      ...snapshot,
      freight: [promoted, { ...restored, createdAt: minutesAgo(60) }, next],
      desiredStates: [{ ...place, fields: [], freight: [restored.id] }],
    };
    expect(whyOverChangeLimit(reverted, stage, next)).toContain(
      'a major change from 1.9.0',
    );
  });

  it.each([
    ['0.1.0', '0.2.0', 'it is a minor change from 0.1.0'],
    ['1.0.0 3.0.0', '1.0.1 4.0.0', 'it is a major change'],
    ['1.0.0', 'latest', 'cannot be compared'],
    ['app-1.0.0', 'web-1.0.1', 'cannot be compared'],
    ['1.0.0 3.0.0', '1.0.1', 'cannot be compared'],
    ['@12345678', '@12345679', 'cannot be compared'],
    ['1.0.0 @12345678', 'v1.0.1 @22345678', 'allowed'],
    ['2.0.0-rc.1', '2.0.0', 'allowed'],
  ])('checks %s to %s against a patch limit', (from, to, expected) => {
    const { snapshot, stage } = situation([from, to], 'patch');
    const why = whyOverChangeLimit(snapshot, stage, freightOf(to, 1));
    expect(why ?? 'allowed').toContain(expected);
  });

  it.each(['together', 'MatchUpstream'])('does not fall back with %s', mode => {
    const options = situation(versions, undefined, 'minor');
    if (mode === 'together') {
      options.stage.promotion.together = true;
    } else {
      options.stage.freight[0].sources.selection = 'MatchUpstream';
    }
    expect(selectCandidates(options)).toMatchObject([
      {
        promote: null,
        message:
          '2.0.0 needs a manual promotion: it is a major change from 1.9.0. The pipeline document limits automatic promotion to patch and minor changes.',
      },
    ]);
  });
});

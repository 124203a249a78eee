import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  Artifact,
  Origin,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  createDecider,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stageFacts } from '../../findings/collectFacts';
import { stageFindings } from '../../findings/stageFindings';

const CONFIG = 'https://git.example.com/config.git';
const STAYS =
  '1.0 has no commit config, so that part of 2.0 is not rolled back';

/** Only 2.0 has a commit of the repository. The origin subscribes to `CONFIG`. */
function setUp(repository: string, changes: Partial<PipelineSnapshot>) {
  const image = (tag: string): Artifact => ({
    kind: 'image',
    name: 'shop',
    repository: 'shop',
    tag,
  });
  const commit: Artifact = {
    kind: 'commit',
    name: 'config',
    repository,
    commit: 'a'.repeat(40),
  };
  const stage = aStage('prod', { targets: ['prod'] });
  const snapshot = aSnapshot([stage], {
    freight: [
      someFreight('old', {
        artifacts: [image('1.0')],
        createdAt: minutesAgo(60),
      }),
      someFreight('new', {
        artifacts: [image('2.0'), commit],
        createdAt: minutesAgo(30),
      }),
    ],
    ...changes,
  });
  const subscriptions = [{ uses: 'git', config: { url: CONFIG } }];
  snapshot.pipeline.origins = [
    { name: 'app', subscriptions } as unknown as Origin,
  ];
  return { snapshot, stage };
}

const stay = { stage: 'prod', origin: 'app', since: minutesAgo(5) };

it.each([
  [
    'its configuration',
    CONFIG,
    [{ kind: 'artifactStays', message: `${STAYS}.` }],
  ],
  ['the source of its image', 'https://git.example.com/shop.git', undefined],
])(
  'tells the user first what stays, if the earlier version lacks a commit of %s',
  (_, repository, notes) => {
    const { snapshot, stage } = setUp(repository, {
      current: [{ ...stay, freight: 'new' }],
    });

    expect(
      createDecider(snapshot, NOW)(stage, snapshot.freight[0]).notes,
    ).toEqual(notes);
  },
);

it('is not green after such a rollback, whose finding says what stays', () => {
  const rollback = {
    ...aPromotion('prod', 'old', 'Succeeded'),
    finishedAt: minutesAgo(5),
    rollback: { from: ['new'] },
  };
  const { snapshot, stage } = setUp(CONFIG, {
    current: [{ ...stay, freight: 'old', promotionId: rollback.id }],
    promotions: [rollback],
  });
  const findings = stageFindings(stageFacts(snapshot, stage), NOW);

  expect(findings.map(it => it.tone)).not.toContain('success');
  expect(findings.find(it => it.kind === 'rolledBack')?.summary).toContain(
    STAYS,
  );
});

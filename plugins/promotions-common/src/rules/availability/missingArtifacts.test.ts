import { aStage } from '@promotions/testkit/snapshots';
import { Artifact } from '../../model';
import { deploysCommits } from './missingArtifacts';

const repository = 'https://git.example.com/config';
const artifacts: Artifact[] = [
  { kind: 'image', name: 'app', repository: 'acme/app', tag: '1.0.0' },
  { kind: 'commit', name: 'config', repository, commit: 'a'.repeat(40) },
];

it.each([
  [{ url: `${repository}.git`, fromFreight: true }, true],
  [{ url: '${{ vars.url }}', fromFreight: true }, true],
  [{ url: 'https://git.example.com/other', fromFreight: true }, false],
  [{ url: repository }, false],
])(
  'a clone with %j deploys the commit beside an image: %s',
  (config, result) => {
    const steps = [
      {
        id: 'clone',
        uses: 'git-clone',
        with: config,
        continueOnError: false,
        retry: {},
      },
    ];
    const stage = {
      ...aStage('dev'),
      promotion: { vars: {}, steps, manual: false },
    };
    expect(deploysCommits(stage, artifacts)).toBe(result);
  },
);

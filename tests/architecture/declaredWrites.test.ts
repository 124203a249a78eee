import { StepDeclarations } from '@promotions/backstage-plugin-promotions-common';
import { declaredWrites } from '@promotions/backstage-plugin-promotions-common/internal';
import { promotionSteps } from '@promotions/backstage-plugin-promotions-backend/planner';
import { stage as aStage } from '@promotions/testkit/fixtures';
import { documentedRegistry } from '../docs/lib/registry';

const runners = new Map<string, StepDeclarations>();
beforeAll(async () => {
  (await documentedRegistry()).steps.forEach(it => runners.set(it.uses, it));
});

const URL = 'https://git.example.com/deploy.git';
const VERSION = '${{ freight.version }}';

function writesOf(steps: Array<[string, object?]>, targets: string[] = []) {
  const stage = {
    ...aStage('prod'),
    targets: targets.map(name => ({ ...aStage('prod').targets[0], name })),
  };
  stage.promotion = {
    ...stage.promotion,
    vars: { repository: URL },
    forEachTarget: targets.length > 0,
    steps: steps.map(([uses, config], n) => ({
      id: `s${n}`,
      uses,
      with: { ...config },
      continueOnError: false,
      retry: {},
    })),
  };
  const pipeline = {
    id: 'p',
    name: 'shop',
    entityRef: 'component:default/shop',
  };
  return declaredWrites({
    stage,
    steps: promotionSteps(stage),
    pipeline,
    entity: {},
    images: [],
    runnerOf: uses => runners.get(uses),
  });
}

describe('the writes that a document declares', () => {
  it('have the keys that depend on the version, for each target', () => {
    const set = {
      image: { tag: VERSION, pullPolicy: 'Always' },
      replicas: 2,
      token: '${{ secrets.token }}-${{ freight.version }}',
    };
    const writes = writesOf(
      [
        ['git-clone', { url: '${{ vars.repository }}', path: './out/' }],
        ['yaml-update', { path: 'out/${{ target.name }}.yaml', set }],
        ['yaml-update', { path: 'elsewhere/values.yaml', set }],
        ['yaml-update', { path: `out/${VERSION}.yaml`, set }],
        ['git-push', { path: 'out' }],
      ],
      ['eu', 'us'],
    );
    expect(writes).toMatchObject(
      ['eu', 'us'].map(target => ({
        target,
        destination: { repository: URL },
        fields: [{ path: `${target}.yaml`, key: 'image', below: ['tag'] }],
      })),
    );
  });

  it('end in the target branch of a pull request', () => {
    const charts = [
      { name: 'app', version: VERSION },
      { name: 'redis', version: '7.0.0' },
    ];
    expect(
      writesOf([
        ['git-clone', { url: URL, branch: 'main' }],
        ['helm-update-chart', { path: 'chart', charts }],
        ['git-push', { targetBranch: 'promotions/${{ promotion.id }}' }],
        ['git-open-pr', { targetBranch: 'release' }],
      ]),
    ).toMatchObject([
      {
        isProposal: true,
        destination: { branch: 'release' },
        fields: [{ path: 'chart/Chart.yaml', below: ['name=app', 'version'] }],
      },
    ]);
  });

  it('include the fields of a custom step, unless its declaration throws', () => {
    runners.set('set-tag', {
      versionFields: ({ tag }, { isVersion }) =>
        isVersion(tag) ? [{ path: './app.yaml', key: 'tag' }] : [],
    });
    runners.set('broken', { versionFields: () => JSON.parse('') });
    const [{ fields }] = writesOf([
      ['git-clone', { url: URL }],
      ['set-tag', { tag: VERSION }],
      ['set-tag', { tag: 'latest' }],
      ['broken'],
      ['git-push'],
    ]);
    expect(fields).toEqual([{ path: 'app.yaml', key: 'tag' }]);
  });

  it('have no destination if it depends on the version', () => {
    const [write] = writesOf([
      ['git-clone', { url: URL }],
      ['git-push', { targetBranch: `release/${VERSION}` }],
    ]);
    expect(write.destination).toBeUndefined();
  });
});

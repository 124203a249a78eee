import { parse } from 'yaml';
import {
  aSnapshot,
  aStage,
  aRequest,
  someFreight,
} from '@promotions/testkit/snapshots';
import { CurrentFreight, TargetState } from '../model';
import { findExcludedTags } from './excludedTags';

const repository = 'ghcr.io/acme/shop';
const STAGES = ['dev', 'staging', 'prod'];
const HASH = '3f2a1bc';

/** @param tags - of dev, staging and prod. An empty one stands for no version. */
function find(
  tags: string[],
  config: object = {},
  { createdBy = 'sender:argocd', reports = [] as object[] } = {},
) {
  const stages = STAGES.map((name, n) =>
    aStage(name, {
      targets: [name],
      freight: [aRequest(n > 0 ? { stages: [STAGES[n - 1]] } : {})],
    }),
  );
  const snapshot = aSnapshot(stages, {
    freight: tags.map(tag =>
      someFreight(tag, {
        createdBy,
        artifacts: [{ kind: 'image', name: 'shop', repository, tag }],
      }),
    ),
    current: tags
      .map((freight, n) => ({ stage: STAGES[n], origin: 'app', freight }))
      .filter(it => it.freight) as CurrentFreight[],
    targets: reports.map((report, n) => ({
      stage: STAGES[n],
      target: STAGES[n],
      phase: 'Succeeded',
      drift: true,
      ...report,
    })) as TargetState[],
  });
  snapshot.pipeline.origins[0].subscriptions = [
    { uses: 'image', config: { repository, ...config } },
  ];
  return findExcludedTags(snapshot).at(0);
}

const everywhere = (tag: string) => STAGES.map(() => tag);

it.each([
  [HASH, 'select: newest-build'],
  ['142', 'select: newest-build'],
  [`1.4.0-${HASH}`, 'select: newest-build'],
  ['1.4.0-rc.1', "constraint: '>=0.0.0-0'"],
  ['latest', 'select: digest, tag: latest'],
])('advises a selection that ends the problem for %s', (tag, keys) => {
  const { line } = find(everywhere(tag))!;

  expect(line).toBe(`image: { repository: '${repository}', ${keys} }`);
  expect(find(everywhere(tag), parse(line).image)).toBeUndefined();
});

it.each<[string, string[], object?]>([
  ['a pre-release in dev', ['2.0.0-rc.1', '1.1.0', '1.0.0']],
  ['hashes before production', [HASH, HASH, '1.0.0']],
  ['a move to semantic versions', ['1.0.0', HASH, HASH]],
  ['only the report of dev', [HASH]],
  ['no version', []],
  ['an ignored version', everywhere('1.0.0'), { ignore: ['1.0.0'] }],
  ['a range for the next major', everywhere('1.0.0'), { constraint: '^2' }],
])('accepts %s', (...[, tags, config]) => {
  expect(find(tags, config)).toBeUndefined();
});

it.each([[['', '', HASH]], [[HASH, HASH]]])('needs only the tags %j', tags => {
  expect(find(tags)).toBeDefined();
});

it('ignores versions that were created through the API', () => {
  const createdBy = 'user:default/ada';

  expect(find(everywhere(HASH), {}, { createdBy })).toBeUndefined();
});

it('reads a tag that is no version, but not the commit of the manifests', () => {
  const revision = 'a'.repeat(40);
  const report = (more: object) => ({
    reports: STAGES.map(() => ({ revision, ...more })),
  });

  expect(find([], {}, report({ value: HASH }))?.stages[0].tag).toBe(HASH);
  expect(find([], {}, report({}))).toBeUndefined();
});

it('names the keys that would still leave the tags out', () => {
  const config = { select: 'semver', constraint: '^1', allow: ['v*'] };

  expect(find(everywhere(HASH), config)?.fix).toContain(
    'Remove `constraint` and `allow`.',
  );
});

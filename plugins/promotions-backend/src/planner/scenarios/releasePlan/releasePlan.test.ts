import {
  normalizeStage,
  PromotionFacts,
  contentOf,
  planChanges,
  releasePlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StageDocument,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { plannedWork } from '../../pass/promotions';

function freightOf(origin: string, version: string): Freight {
  return {
    id: `${origin}-${version}`,
    origin,
    alias: 'spring',
    artifacts: [{ kind: 'generic', name: origin, version }],
    metadata: { build: 1, note: 'a' },
    labels: {},
    createdAt: '2026-01-01T00:00:00.000Z',
    createdBy: 'user:default/ada',
  };
}

const facts = (): PromotionFacts => ({
  pipeline: { id: 'p', name: 'shop', entityRef: 'component:default/shop' },
  entity: { metadata: { title: 'Shop' } },
  freight: [freightOf('app', '1'), freightOf('db', '1')],
});

const stageOf = (stage: Partial<StageDocument>) =>
  normalizeStage({ name: 'prod', ...stage }, { origins: ['app', 'db'] });

const EDITS: Record<string, (edited: PromotionFacts) => void> = {
  build: ({ freight }) => (freight[0].metadata.build = 2),
  note: ({ freight }) => (freight[0].metadata.note = 'b'),
  added: ({ freight }) => (freight[0].metadata.added = null),
  kept: ({ freight }) => (freight[1] = freightOf('db', '2')),
  title: edited => (edited.entity = { metadata: { title: 'Store' } }),
  name: ({ pipeline }) => (pipeline.name = 'store'),
};

describe('the plan of a release', () => {
  it.each<[string, string[]]>([
    ['freight.version + promotion.id', []],
    ["promotion.rollback ? 'Roll back' : 'Promote'", []],
    ['freight.metadata.build', ['build']],
    ["freight['metadata']['build']", ['build']],
    ['has(freight.metadata.added)', ['added']],
    ['freight.metadata[vars.key]', ['build', 'note', 'added']],
    ['[freight].map(f, f.alias)', ['build', 'note', 'added', 'kept']],
    ['freight.generic.app.version', []],
    ['freight.generic.db.version', ['kept']],
    ['freight.origins.db.version', ['kept']],
    ['entity.metadata.title + pipeline.name', ['title', 'name']],
  ])('that reads %s depends on %j', (expression, expected) => {
    const template = { value: `\${{ ${expression} }}` };
    const step = { uses: 'compose-output', with: template };
    for (const stage of [
      { promotion: { steps: [step] } },
      { promotion: { steps: [{ uses: 'wait', if: expression }] } },
      { promotion: { vars: template, steps: [{ uses: 'wait' }] } },
      { verification: { tasks: [step] } },
      { promotionTasks: [step] },
    ].map(stageOf)) {
      const { digest } = releasePlan(stage, facts());
      const changing = Object.keys(EDITS).filter(name => {
        const edited = facts();
        EDITS[name](edited);
        return releasePlan(stage, edited).digest !== digest;
      });
      expect(changing).toEqual(expected);
    }
  });

  it('does not depend on links, even if it reads whole targets', () => {
    const links = [{ title: 'Logs', url: 'https://h/${{ freight.alias }}' }];
    const [without, withLinks] = [{}, { links }].map(more =>
      stageOf({
        ...more,
        targets: [{ name: 'eu', ...more }],
        promotion: { vars: { all: '${{ stage }}' }, steps: [{ uses: 'wait' }] },
      }),
    );
    expect(withLinks.links).toHaveLength(2);
    expect(releasePlan(withLinks, facts())).toEqual(
      releasePlan(without, facts()),
    );
    // Watches, runs and earlier releases read only the other fields.
    expect({ ...withLinks, links: undefined }).toEqual(without);
  });

  it('is the same for the copy that a promotion stores', () => {
    const stage = stageOf({
      targets: [{ name: 'eu' }, { name: 'us' }],
      promotion: { forEachTarget: true, steps: [{ uses: 'wait' }] },
    });
    expect(releasePlan(plannedWork(stage).stage, facts())).toEqual(
      releasePlan(stage, facts()),
    );
  });

  it('changes with the order of steps and the labels of targets', () => {
    const planOf = (ids: string[], region: string) =>
      contentOf(
        releasePlan(
          stageOf({
            targets: [{ name: 'eu', labels: { region } }],
            promotion: { steps: ids.map(id => ({ id, uses: 'wait' })) },
          }),
          facts(),
        ),
      );
    expect(
      planChanges(planOf(['a', 'b'], 'west'), planOf(['b', 'a'], 'east')),
    ).toEqual([
      {
        path: 'targets.0.labels.region',
        label: 'Target eu: labels.region',
        before: '"west"',
        after: '"east"',
      },
      {
        path: 'stepOrder',
        label: 'Order of steps',
        before: '["a","b"]',
        after: '["b","a"]',
      },
    ]);
  });
});

describe('the changes between plans', () => {
  it('show a long value where it differs', () => {
    const padding = 'x'.repeat(1000);
    const [{ after }] = planChanges(
      { value: `${padding}1.0.0${padding}` },
      { value: `${padding}6.6.6${padding}` },
    );
    expect(after).toMatch(/^…x{40}6\.6\.6x{155}…$/);
  });

  it('are labeled in plain words', () => {
    const planOf = (value: string) => ({
      environment: value,
      vars: { tag: value },
      steps: {
        'step-3': { uses: 'git-commit', with: { message: value } },
        'step-4/push': { uses: 'git-push', if: value },
        ...(value === 'new' && { notify: { uses: 'http' } }),
      },
      verification: {
        smoke: { steps: { 'step-1': { uses: 'http', with: { url: value } } } },
      },
      artifacts: [{ name: 'app', tag: value }],
      inputs: { 'freight.metadata': { region: value }, 'entity.kind': value },
    });
    expect(
      planChanges(planOf('old'), planOf('new')).map(({ label }) => label),
    ).toEqual([
      'Environment',
      'Variable tag',
      'Step 3 (git-commit): message',
      'Step 4/push (git-push): if',
      'Step notify (http)',
      'Verification task smoke › Step 1 (http): url',
      'Artifact app: tag',
      'Version: metadata.region',
      'Catalog entity: kind',
    ]);
  });

  it('count those that are not listed', () => {
    const changes = planChanges({}, { ...Array(25).fill(1) });
    expect(changes.slice(19)).toEqual([
      { path: '19', label: '19', after: '1' },
      { path: 'and 5 more' },
    ]);
  });
});

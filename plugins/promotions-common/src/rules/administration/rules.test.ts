import { aStage } from '@promotions/testkit/snapshots';
import { Freeze, Gate, Policy } from '../../model';
import { matchingStages, rulesFor } from './rules';

const policy = (name: string, options: Partial<Policy> = {}): Policy => ({
  id: name,
  name,
  stages: ['*'],
  labels: {},
  gates: [],
  source: 'database',
  position: 0,
  ...options,
});

const freeze = (name: string, options: Partial<Freeze> = {}): Freeze => ({
  id: name,
  name,
  reason: 'Fire.',
  stages: ['*'],
  labels: {},
  windows: [{}],
  source: 'database',
  ...options,
});

const slow: Gate = { kind: 'wait', name: 'slow', duration: 1000 };
const shut: Gate = { kind: 'wait', name: 'shut', duration: 2000 };

const ENTITY = {
  kind: 'Component',
  metadata: { name: 'podinfo', tags: ['java'] },
  spec: { owner: 'group:default/payments' },
};

function rules(
  policies: Policy[],
  options: {
    stage?: string;
    labels?: Record<string, string>;
    freezes?: Freeze[];
    entity?: Record<string, unknown>;
  } = {},
) {
  const {
    stage = 'prod',
    labels = {},
    freezes = [],
    entity = ENTITY,
  } = options;
  return rulesFor({
    policies,
    freezes,
    entity,
    stage: { ...aStage(stage), labels },
  });
}

describe('rulesFor', () => {
  it('disables automation and adds nothing without rules', () => {
    expect(rules([])).toEqual({
      autoPromotion: { enabled: false },
      autoRollback: { enabled: false },
      mandatoryGates: [],
      freezes: [],
    });
  });

  it('uses the first matching policy that sets the option', () => {
    expect(
      rules([
        policy('elsewhere', { stages: ['dev'], autoPromotion: true }),
        policy('silent', { gates: [slow] }),
        policy('no', { autoPromotion: false }),
        policy('yes', { autoPromotion: true, autoRollback: true }),
      ]),
    ).toMatchObject({
      autoPromotion: { enabled: false, policy: 'no' },
      autoRollback: { enabled: true, policy: 'yes' },
    });
  });

  it('collects the gates of all matching policies in order', () => {
    expect(
      rules([
        policy('second', { gates: [shut, slow] }),
        policy('elsewhere', { stages: ['dev'], gates: [slow] }),
        policy('third', { gates: [slow] }),
      ]).mandatoryGates,
    ).toEqual([
      { policy: 'second', gate: shut },
      { policy: 'second', gate: slow },
      { policy: 'third', gate: slow },
    ]);
  });

  it.each<[string, Partial<Policy>, boolean]>([
    ['the stage name', { stages: ['prod'] }, true],
    ['a stage pattern', { stages: ['dev', 'pr?d*'] }, true],
    ['another stage', { stages: ['dev'] }, false],
    ['a prefix of the stage name', { stages: ['pro'] }, false],
    ['a matching label', { labels: { risk: 'high' } }, true],
    ['a label with another value', { labels: { risk: 'low' } }, false],
    ['a missing label', { labels: { tier: 'high' } }, false],
    [
      'an inherited property as a label',
      { labels: { constructor: 'x' } },
      false,
    ],
    [
      'two labels, one of them missing',
      { labels: { risk: 'high', tier: '1' } },
      false,
    ],
    ['the entity kind', { entities: { kind: 'component' } }, true],
    ['another kind', { entities: { kind: 'System' } }, false],
    [
      'a list of entity names',
      { entities: { 'metadata.name': { $in: ['a', 'podinfo'] } } },
      true,
    ],
    [
      'a negated predicate',
      { entities: { $not: { 'spec.owner': 'group:default/payments' } } },
      false,
    ],
    ['a tag', { entities: { 'metadata.tags': { $contains: 'java' } } }, true],
    [
      'a matching entity but another stage',
      { entities: { kind: 'Component' }, stages: ['dev'] },
      false,
    ],
  ])('evaluates a scope with %s', (_, scope, matches) => {
    const { autoPromotion, freezes } = rules(
      [policy('a', { ...scope, autoPromotion: true })],
      {
        labels: { risk: 'high' },
        freezes: [freeze('f', scope as Partial<Freeze>)],
      },
    );
    expect(autoPromotion.enabled).toBe(matches);
    expect(freezes).toHaveLength(matches ? 1 : 0);
    const prod = { name: 'prod', labels: { risk: 'high' } };
    const other = { name: 'else', labels: {} };
    expect(
      matchingStages(policy('a', { stages: ['pr*'], ...scope }), ENTITY, [
        other,
        prod,
      ]),
    ).toEqual(matches ? [prod] : []);
  });

  it('supports a stage named `constructor`', () => {
    expect(
      rules([policy('a', { autoPromotion: true, stages: ['constructor'] })], {
        stage: 'constructor',
      }).autoPromotion,
    ).toEqual({ enabled: true, policy: 'a' });
  });
});

describe('allowIdleUpstream', () => {
  const allows = { autoPromotion: true, allowIdleUpstream: true };

  it.each<[Array<Partial<Policy>>, true | undefined]>([
    [[{ autoRollback: true }, allows], true],
    [[{ autoPromotion: true }, allows], undefined],
    [[{ ...allows, autoPromotion: false }, allows], undefined],
  ])('comes from the policy that enables promotion: %j', (all, expected) => {
    const { autoPromotion } = rules(all.map(each => policy('any', each)));
    expect(autoPromotion.allowIdleUpstream).toBe(expected);
  });
});

describe('overwriteOutsideChanges', () => {
  const overwrites = { overwriteOutsideChanges: true };
  const promotes = { autoPromotion: true };
  const rollsBack = { autoRollback: true };

  it.each<[Array<Partial<Policy>>, true | undefined]>([
    [[rollsBack, { ...promotes, ...overwrites }], true],
    [[{ autoPromotion: false }, { ...rollsBack, ...overwrites }], true],
    [[{ ...rollsBack, ...overwrites }, promotes], undefined],
    [[promotes, { ...promotes, ...overwrites }], undefined],
  ])('comes from the policy that enables automation: %j', (all, expected) => {
    const { autoPromotion } = rules(all.map(each => policy('any', each)));
    expect(autoPromotion.overwriteOutsideChanges).toBe(expected);
  });
});

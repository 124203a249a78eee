import { aPromotion } from '@promotions/testkit/snapshots';
import { Decision, Gate, Requirement } from '../../model';
import { hideStages, NamedStage, stagesOfGate } from './hideStages';

const isHidden = ({ stage }: NamedStage) => stage === 'vault';

function decisionOf(requirement: Partial<Requirement>): Decision {
  return {
    stage: 'prod',
    freight: 'f1',
    at: '2026-01-10T12:00:00.000Z',
    verdict: 'Blocked',
    requirements: [
      {
        id: 'it',
        kind: 'upstream',
        status: 'Unmet',
        message: 'A sentence about vault.',
        ...requirement,
      },
    ],
    nextChangeAt: null,
    eligibleAt: null,
  };
}

describe('a requirement that names a hidden stage', () => {
  it.each<[Requirement['kind'], Record<string, unknown>, string[]]>([
    ['upstream', { verified: ['vault'], missing: [] }, []],
    ['upstream', { verified: ['dev'], missing: ['dev', 'vault'] }, ['vault']],
    ['soak', { perStage: { vault: {} } }, []],
    ['condition', { condition: {} }, ['vault']],
    ['noUpstreamFailure', { failed: [] }, ['vault']],
    [
      'expression',
      { expression: "conditions.vault.Healthy.status == 'True'" },
      [],
    ],
    ['expression', { expression: 'upstream["vault"].verified' }, []],
    ['check', { uses: 'http', expect: 'upstream.vault.verified' }, []],
    ['lock', { lock: 'db', holder: { pipelineId: 'p2', stage: 'vault' } }, []],
    [
      'dependency',
      { dependencies: [{ pipelineId: 'p2', stage: 'vault' }] },
      ['component:default/shop'],
    ],
  ])('is redacted: %s %j', (kind, details, who) => {
    const { requirements } = hideStages(
      decisionOf({ kind, details, who }),
      isHidden,
    );
    expect(requirements).toEqual([
      {
        id: 'it',
        kind,
        status: 'Unmet',
        message: 'Blocked by a stage that you cannot view.',
      },
    ]);
  });

  it('keeps the visible stages', () => {
    const { requirements } = hideStages(
      decisionOf({
        details: { missing: ['qa', 'vault'] },
        who: ['qa', 'vault'],
      }),
      isHidden,
    );
    expect(requirements[0].who).toEqual(['qa']);
  });
});

it('returns the same decision if no stage is hidden', () => {
  const decision = decisionOf({
    details: { verified: [], missing: ['qa'] },
    who: ['qa'],
  });
  expect(hideStages(decision, isHidden)).toBe(decision);
});

it.each<[Partial<Gate>, string[]]>([
  [{ kind: 'condition', stage: 'vault' }, ['vault']],
  [{ kind: 'expression', expression: 'conditions.qa.Healthy' }, ['qa']],
  [
    {
      kind: 'check',
      expect: 'upstream.vault.verified',
      config: { url: 'https://ci/${{ conditions.qa.Healthy.status }}' },
    },
    ['vault', 'qa'],
  ],
  [{ kind: 'wait', duration: 1 }, []],
])('finds the stages that a gate refers to: %j', (gate, stages) => {
  expect(stagesOfGate(gate as Gate).map(({ stage }) => stage)).toEqual(stages);
});

describe('the decision for a set', () => {
  it('is redacted for all members', () => {
    const { decision: own } = aPromotion('prod', 'f1', 'Pending');
    const redacted = hideStages(
      {
        ...own,
        with: [
          {
            ...own,
            requirements: [
              {
                id: 'up',
                kind: 'condition',
                status: 'Met',
                message: 'vault is well.',
                who: ['vault'],
              },
            ],
          },
        ],
      },
      () => true,
    );
    expect(redacted.with?.[0].requirements).toHaveLength(1);
    expect(JSON.stringify(redacted)).not.toContain('vault');
  });
});

import type { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  Condition,
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import {
  RootCauseOptions,
  rootCauses,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { withFindings } from './__testUtils__/withFindings';

const AT = '2026-01-01T00:00:00.000Z';

/** A partial stage, with the fields that the search reads. */
function stage(name: string, upstreams: string[], more: object = {}) {
  const sources = {
    direct: upstreams.length === 0,
    stages: upstreams,
    availabilityStrategy: 'All',
  };
  const empty = { current: [], conditions: [], queue: [], holds: [] };
  const lists = { targets: [], tasks: [] };
  return {
    name,
    requests: [{ origin: 'app', sources }],
    autoPromotion: { enabled: true },
    ...empty,
    ...lists,
    ...more,
  } as unknown as BoardStage;
}

const awaits = (...who: string[]): Requirement => ({
  id: 'upstream',
  kind: 'upstream',
  status: 'Unmet',
  message: 'Blocked.',
  who,
});

const approval: Requirement = {
  id: 'release',
  kind: 'approval',
  status: 'Waiting',
  message: 'Waiting for 1 approval.',
};

const suggests = (freight: string, ...requirements: Requirement[]) => ({
  suggestion: { freight, requirements } as Decision,
});

const health = {
  type: 'Healthy',
  status: 'False',
  message: 'HTTP 503',
  lastTransitionAt: AT,
};
const deploying = {
  current: [{ freight: 'v2', since: AT }],
  run: {
    freight: 'v2',
    startedAt: AT,
    state: 'Progressing',
    message: 'Deploying.',
  },
};
const unhealthy = { ...deploying, conditions: [health as Condition] };
const failure = (what: string) => ({
  failures: [{ freight: 'v2', what, message: 'Broken.' }],
});

function causes(
  stages: BoardStage[],
  requirements: Requirement[],
  verified: string[] = [],
) {
  const verifiedIn = Object.fromEntries(
    verified.map(name => [name, { verifiedAt: AT }]),
  );
  const freight = { id: 'v2', origin: 'app', status: { verifiedIn } };
  return rootCauses({
    ...withFindings({ stages }),
    stage: 'prod',
    freight: freight as RootCauseOptions['freight'],
    requirements,
  }).map(({ kind, stage: name, via, finding }) =>
    [kind, name, ...via, finding.cause.message].filter(Boolean).join(' | '),
  );
}

describe('rootCauses', () => {
  it.each([
    [unhealthy, 'unhealthy | qa | HTTP 503'],
    [deploying, 'inProgress | qa | Deploying.'],
    [{ promotion: { freight: ['v2'] } }, 'inProgress | qa'],
    [failure('promotion'), 'failed | qa | Broken.'],
    [failure('health'), 'rolledBack | qa | Broken.'],
    [suggests('v2', approval), 'blocked | qa | Waiting for 1 approval.'],
    [
      { ...deploying, asks: [suggests('v2', approval).suggestion] },
      'blocked | qa | Waiting for 1 approval.',
    ],
    [
      {
        ...failure('promotion'),
        queue: [{ freight: ['v2'], message: 'Lock.' }],
      },
      'blocked | qa | Lock.',
    ],
    [
      {
        controlFlow: true,
        autoPromotion: { candidate: 'v2', message: 'Soak.' },
      },
      'blocked | qa | Soak.',
    ],
    [
      { holds: [{ origin: 'app', by: 'policy:safe' }] },
      'paused | qa | after an automatic rollback. Users who may promote can resume it',
    ],
    [suggests('v2'), 'notPromoted | qa'],
    [suggests('v1', approval), 'notPromoted | qa'],
    [
      { current: [{ freight: 'v1', since: AT }], conditions: [health] },
      'notPromoted | qa',
    ],
  ])('explains a stage with %j', (state, expected) => {
    expect(causes([stage('qa', [], state)], [awaits('qa')])).toEqual([
      expected,
    ]);
  });

  it('follows several hops, whichever version the stages suggest', () => {
    const stages = [
      stage('dev', [], unhealthy),
      stage('qa', ['dev'], suggests('v1')),
      stage('staging', ['qa'], suggests('v2', awaits('qa'))),
    ];
    expect(causes(stages, [awaits('staging')])).toEqual([
      'unhealthy | dev | staging | qa | HTTP 503',
    ]);
  });

  it('reports a shared cause once, and the most severe first', () => {
    const stages = [
      stage('manual', []),
      stage('dev', [], unhealthy),
      stage('a', ['dev']),
      stage('b', ['dev']),
    ];
    expect(causes(stages, [awaits('manual', 'a', 'b')])).toEqual([
      'unhealthy | dev | a | HTTP 503',
      'notPromoted | manual',
    ]);
  });

  it('stops at a stage whose upstreams have verified the version', () => {
    const stages = [stage('dev', [], unhealthy), stage('qa', ['dev'])];
    expect(causes(stages, [awaits('qa')], ['dev'])).toEqual([
      'notPromoted | qa',
    ]);
  });

  it('finds no cause behind a requirement that is met or only takes time', () => {
    const stages = [stage('qa', [], { current: [{ freight: 'v2' }] })];
    const soak = { ...awaits('qa'), kind: 'soak', status: 'Waiting' } as const;
    expect(causes(stages, [soak, approval], ['qa'])).toEqual([]);
    expect(causes(stages, [{ ...awaits('qa'), status: 'Met' }])).toEqual([]);
  });

  it('follows a condition gate only to the health check that it reads', () => {
    const gate = (type: string): Requirement => ({
      ...awaits('qa'),
      kind: 'condition',
      details: { condition: { type } },
    });
    const stages = [stage('qa', [], unhealthy)];
    expect(causes(stages, [gate('Healthy')])).toEqual([
      'unhealthy | qa | HTTP 503',
    ]);
    expect(causes(stages, [gate('Load')])).toEqual([]);
  });

  it('neither names nor looks behind a stage that is not on the board', () => {
    const redacted = { ...awaits(), message: 'Blocked by a hidden stage.' };
    const stages = [
      stage('dev', [], unhealthy),
      stage('qa', [], suggests('v2', redacted)),
    ];
    expect(causes(stages, [awaits('secret')])).toEqual([]);
    expect(causes(stages, [awaits('qa')])).toEqual([
      'blocked | qa | Blocked by a hidden stage.',
    ]);
  });

  it('ends for stages that wait for each other', () => {
    const stages = [
      stage('a', [], suggests('v2', awaits('b'))),
      stage('b', [], suggests('v2', awaits('a'))),
    ];
    expect(causes(stages, [awaits('a')])).toEqual([
      'blocked | b | a | Blocked.',
    ]);
  });
});

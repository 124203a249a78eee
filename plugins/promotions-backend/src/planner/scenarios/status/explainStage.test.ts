import type { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import {
  Decision,
  FreightWithStatus,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { explainStage } from '@promotions/backstage-plugin-promotions-common/internal';
import { withFindings } from './__testUtils__/withFindings';

const freight = [2, 1].map(
  n =>
    ({
      id: `v${n}`,
      alias: `alias-${n}`,
      origin: 'app',
      artifacts: [{ kind: 'generic', name: 'app', version: `${n}.0.0` }],
      createdAt: `2026-01-0${n}T00:00:00.000Z`,
      status: { verifiedIn: n === 2 ? { prod: {} } : {}, rejections: [] },
    }) as unknown as FreightWithStatus,
);

/** A partial stage, with the fields that the explanation reads. */
function stage(name: string, more: object = {}) {
  const empty = {
    current: [],
    conditions: [],
    queue: [],
    holds: [],
    tasks: [],
  };
  return {
    name,
    requests: [],
    targets: [],
    autoPromotion: { enabled: false },
    permissions: { promote: true },
    ...empty,
    ...more,
  } as unknown as BoardStage;
}

const suggests = (
  verdict: string,
  ...requirements: Partial<Requirement>[]
) => ({
  suggestion: { freight: 'v2', verdict, requirements } as Decision,
});
const AT = '2026-01-03T00:00:00.000Z';
const eligible = suggests('Eligible');
const current = { current: [{ origin: 'app', freight: 'v2', since: AT }] };
const unhealthy = {
  ...current,
  conditions: [
    {
      type: 'Healthy',
      status: 'False',
      message: 'HTTP 503',
      lastTransitionAt: AT,
    },
  ],
};
const reporting = (state: object) => ({
  ...current,
  requests: [{ origin: 'app', sources: { direct: true, stages: [] } }],
  targets: [
    { name: 'eu', state: { revision: '9.0.0', drift: true, ...state } },
  ],
});
const approval: Partial<Requirement> = {
  id: 'release',
  kind: 'approval',
  status: 'Waiting',
  message: 'Waiting for 1 approval.',
};

function explain(prod: object, others: BoardStage[] = [], decision?: object) {
  const { stages } = withFindings({
    stages: [stage('prod', prod), ...others],
    freight,
  });
  return explainStage({
    board: { stages, freight },
    stage: stages[0],
    decision: decision as Decision,
  });
}

describe('explainStage', () => {
  it('does not advise promoting a version that is being rolled back', () => {
    const request = { id: 'back', freight: ['v1'], rollback: { from: ['v2'] } };
    const failed = {
      ...eligible,
      ...current,
      run: { freight: 'v2', state: 'Failed', deploy: 'Failed' },
      failures: [{ freight: 'v2', what: 'deployment' }],
      queue: [{ ...request, message: approval.message }],
    };
    expect(explain(failed)).toMatchObject({
      summary: '2.0.0 failed to deploy to prod.',
      action: 'Wait for the rollback, or abort it.',
    });
  });

  it('names who can override what a requested rollback waits for', () => {
    const requirements = [{ kind: 'freeze', status: 'Waiting' }];
    const { action } = explain({
      ...eligible,
      ...current,
      queue: [
        {
          id: 'back',
          freight: ['v1'],
          rollback: { from: ['v2'] },
          request: { state: 'needsOverride' },
        },
      ],
      failures: [{ freight: 'v2', what: 'rollback' }],
      rollback: { freight: 'v1', verdict: 'Waiting', requirements },
      contacts: { override: ['group:default/admins'] },
    });
    expect(action).toMatch(/^Ask admins to override/);
  });

  it('does not advise promoting a version that fails in an earlier stage', () => {
    const message = 'dev is unhealthy with this version.';
    const notes = [{ kind: 'unhealthyUpstream', stage: 'dev', message }];
    expect(
      explain({ suggestion: { ...eligible.suggestion, notes } }),
    ).toMatchObject({
      summary: `2.0.0 should not enter prod. ${message}`,
      action: expect.stringMatching(/^Do not promote 2.0.0/),
    });
  });

  it('does not report a requested rollback as done', () => {
    const queue = [
      {
        id: 'back',
        freight: ['v1'],
        rollback: { from: ['v2'] },
        message: approval.message,
      },
    ];
    const failures = [{ freight: 'v2', what: 'rollback' }];
    expect(explain({ ...eligible, ...current, queue, failures })).toMatchObject(
      {
        summary:
          'A rollback of prod to 1.0.0 is requested: Waiting for 1 approval.',
        action: 'Wait for the rollback, or abort it.',
      },
    );
  });

  it('describes a failed deployment as the card does', () => {
    const run = {
      freight: 'v2',
      state: 'Failed',
      deploy: 'Failed',
      finishedAt: AT,
    };
    expect(explain({ ...eligible, ...unhealthy, run }).summary).toBe(
      '2.0.0 failed to deploy to prod.',
    );
  });

  it('names an upstream stage whose version was replaced outside Promotions', () => {
    const change = { commit: 'c', author: 'Sam', replaced: ['v2'] };
    const desired = [{ stage: 'dev', freight: [], value: '3.0.0', change }];
    const upstream = { kind: 'upstream', status: 'Unmet', who: ['dev'] };
    expect(
      explain(suggests('Blocked', upstream as Requirement), [
        stage('dev', { ...current, desired }),
      ]).summary,
    ).toContain('dev no longer matches 2.0.0: Sam changed dev to 3.0.0');
  });

  it.each([
    [{}, 'NoVersion', 'There is no version for prod yet.', /^Create a version/],
    [eligible, 'Ready', '2.0.0 is ready for prod.', /^Promote 2.0.0 to prod/],
    [
      { ...eligible, permissions: { promote: false } },
      'Ready',
      '2.0.0 is ready for prod.',
      /^Ask a user with permission/,
    ],
    [
      { ...eligible, ...current },
      'Released',
      '2.0.0 is released in prod.',
      /^$/,
    ],
    [
      { ...eligible, ...reporting({ phase: 'Succeeded' }) },
      'Drifted',
      'prod has drifted from 2.0.0: eu reports 9.0.0.',
      /^Restore 2.0.0 by promoting it to prod/,
    ],
    [
      { ...eligible, ...reporting({ phase: 'Failed', running: 'v2' }) },
      'Released',
      '2.0.0 is released in prod. prod has drifted from 2.0.0: eu reports 9.0.0.',
      /^Restore 2.0.0 by promoting it to prod/,
    ],
    [
      { ...eligible, ...unhealthy },
      'Unhealthy',
      'prod is unhealthy: HTTP 503.',
      /^Check what changed in prod/,
    ],
    [
      { ...eligible, promotion: { freight: ['v2'] } },
      'InProgress',
      '2.0.0 is being promoted to prod.',
      /^Wait/,
    ],
    [
      { ...eligible, queue: [{ freight: ['v2'] }] },
      'Waiting',
      '2.0.0 is waiting to enter prod.',
      /^Wait/,
    ],
    [
      { ...eligible, failures: [{ freight: 'v2', message: 'Push refused.' }] },
      'Failed',
      '2.0.0 failed in prod: Push refused.',
      /promote 2.0.0 to prod again/,
    ],
    [
      suggests('Waiting', approval),
      'Waiting',
      '2.0.0 is waiting to enter prod. Waiting for 1 approval.',
      /^Request approval for the requirement release/,
    ],
    [
      suggests('Blocked', {
        id: 'freeze/year-end',
        kind: 'freeze',
        status: 'Unmet',
        message: 'Frozen until further notice.',
      }),
      'Blocked',
      expect.stringContaining('Frozen until further notice.'),
      /^Wait until the requirement freeze\/year-end of prod is met\.$/,
    ],
  ])('explains case %#', (facts, status, summary, action) => {
    const explanation = explain(facts);

    expect(explanation).toMatchObject({ status, summary });
    expect(explanation.action ?? '').toMatch(action);
  });

  it('links the pull request that a promotion waits for', () => {
    const startedAt = '2026-01-03T00:00:00.000Z';
    const request = {
      type: 'PullRequestOpen',
      status: 'True',
      source: 'promotion:git-wait-for-pr',
      observedAt: startedAt,
      url: 'https://git.example.com/pull/7',
    };
    const promotion = { freight: ['v2'], phase: 'Running', startedAt };
    expect(
      explain({ ...eligible, promotion, conditions: [request] }),
    ).toMatchObject({
      status: 'InProgress',
      summary: '2.0.0 enters prod when its pull request is merged.',
      action: `Review and merge ${request.url}`,
    });
    expect(explain({ promotion, conditions: [request] }).summary).toBe(
      '2.0.0 enters prod when its pull request is merged.',
    );
  });

  it('mentions that the promotion of the version was aborted', () => {
    const lastPromotion = {
      id: 'p2',
      freight: ['v2'],
      phase: 'Aborted',
      startedAt: AT,
      finishedAt: AT,
      message: 'Aborted by sam.',
    };
    expect(explain({ ...eligible, lastPromotion }).summary).toBe(
      '2.0.0 is ready for prod. 2.0.0 was stopped before it changed prod: Aborted by sam.',
    );
  });

  it('advises the rollback after a promotion was aborted partway, as the card does', () => {
    const lastPromotion = {
      id: 'p2',
      freight: ['v2'],
      phase: 'Aborted',
      startedAt: AT,
      finishedAt: AT,
      desiredState: 'Changed',
    };
    const rollback = { freight: 'v1', requirements: [] };
    expect(explain({ ...eligible, lastPromotion, rollback }).action).toBe(
      'Roll back prod to 1.0.0.',
    );
  });

  it('suspects an override if the promoted version has never run', () => {
    const state = {
      phase: 'Succeeded',
      freight: 'v1',
      expected: 'v2',
      receivedAt: AT,
    };
    const run = { freight: 'v2', state: 'Progressing', deploy: 'Progressing' };
    const drifted = { ...eligible, ...reporting(state) };

    expect(explain({ ...drifted, run }).action).toContain('what overrides');
    expect(explain(drifted).action).not.toContain('what overrides');
  });

  it('says that a version waits if it has only not reached its upstream stage', () => {
    const upstream = { kind: 'upstream', status: 'Unmet', who: ['qa'] };
    expect(
      explain(suggests('Blocked', upstream as Requirement), [stage('qa')]),
    ).toMatchObject({
      status: 'Blocked',
      summary: expect.stringMatching(/^2.0.0 is waiting to enter prod/),
    });
  });

  it('does not advise a downgrade upstream for a version that was passed over', () => {
    const requirements = [{ kind: 'upstream', status: 'Unmet', who: ['dev'] }];
    const older = { freight: 'v1', verdict: 'Blocked', requirements };

    expect(explain({}, [stage('dev', current)], older)).toMatchObject({
      summary:
        '1.0.0 is blocked from prod. dev runs a newer version, and has not verified 1.0.0.',
      action: 'Use a newer version instead of 1.0.0.',
    });
  });

  it('replaces an upstream requirement with its root cause, and keeps the others', () => {
    const upstream = { kind: 'upstream', status: 'Unmet' } as const;

    const { summary, action, causes } = explain(
      suggests('Blocked', approval, { ...upstream, who: ['qa'] }),
      [stage('qa', unhealthy)],
    );

    expect(summary).toBe(
      '2.0.0 is blocked from prod. qa is unhealthy: HTTP 503.',
    );
    expect(action).toMatch(/^Check what changed in qa/);
    expect(causes).toMatchObject([
      { kind: 'unhealthy', stage: 'qa' },
      { kind: 'blocked', stage: 'prod', requirement: 'release' },
    ]);
  });

  it('gives the advice of the card, unless it is asked about one version', () => {
    const rollback = { freight: 'v1', requirements: [] };
    const fix = { freight: 'v3', verdict: 'Eligible', requirements: [] };
    const run = { freight: 'v2', state: 'Succeeded', startedAt: AT };
    const prod = { ...unhealthy, run, rollback, suggestion: fix };
    expect(explain(prod).action).toBe('Roll back prod to 1.0.0.');
    expect(explain(prod, [], fix).action).toMatch(/^Promote/);

    const back = { id: 'back', freight: ['v1'], rollback: { from: ['v2'] } };
    expect(explain({ ...prod, queue: [back] }, [], fix).action).toMatch(
      /^Wait for the rollback/,
    );
  });

  it('does not call a failed version released while its retry is pending', () => {
    const failures = [{ freight: 'v2', what: 'tasks', message: 'No.' }];
    const queue = [{ freight: ['v2'] }];

    expect(explain({ ...eligible, ...current, failures, queue }).status).toBe(
      'Failed',
    );
  });

  it('does not call a version released while the board shows the run of another origin', () => {
    const prod = {
      current: [{ origin: 'app', freight: 'v1' }],
      run: { freight: 'chart', state: 'Succeeded' },
    };
    const decision = { freight: 'v1', verdict: 'Eligible', requirements: [] };

    expect(explain(prod, [], decision).status).toBe('InProgress');
  });

  it('does not recommend a version that is older than the current one', () => {
    const older = { freight: 'v1', verdict: 'Eligible', requirements: [] };

    expect(explain(current, [], older).action).toBe(
      'Promote it only to replace the newer version 2.0.0.',
    );
  });
});

import { controllerCheckType } from '../../document/checkTypes';
import { Condition, Stage, TargetState } from '../../model';
import { at, ENTERED, stage, target } from './__testUtils__/deployed';
import { evaluateDeploy } from './deploy';

function healthy(overrides: Partial<Condition> = {}): Condition {
  return {
    type: 'Healthy',
    stage: 'prod',
    status: 'True',
    source: 'probe:http',
    observedAt: at(60),
    lastTransitionAt: at(60),
    ...overrides,
  };
}

const watchHealthy = {
  type: 'Healthy',
  uses: 'http',
  config: {},
  every: 1000,
  timeout: 1000,
  ttl: 600_000,
};

function deploy(options: {
  stage?: Partial<Stage>;
  targets?: TargetState[];
  conditions?: Condition[];
}) {
  return evaluateDeploy({
    stage: stage(options.stage),
    freight: 'f1',
    since: ENTERED,
    targets: options.targets ?? [],
    conditions: options.conditions ?? [],
  });
}

describe('the deploy phase', () => {
  it('succeeds immediately if no target is required', () => {
    expect(deploy({ stage: { targets: [], requiredTargets: 0 } })).toEqual({
      state: 'Succeeded',
      message: 'The stage has no targets to wait for.',
      since: ENTERED,
    });
    expect(deploy({ stage: { requiredTargets: 0 } })).toEqual({
      state: 'Succeeded',
      message: 'Deployed to 0 of 3 targets.',
      since: ENTERED,
    });
  });

  it('counts health behind a closed sync window only after a deployment', () => {
    const conditions = [healthy({ reason: 'SyncWindowClosed' })];
    const stateOf = (more: Partial<Stage>, targets?: TargetState[]) =>
      deploy({ stage: { healthy: ['Healthy'], ...more }, targets, conditions })
        .state;
    expect([
      stateOf({ targets: [], requiredTargets: 0 }),
      stateOf({ requiredTargets: 1 }, [target('eu', 'Started')]),
      stateOf({ requiredTargets: 1 }, [target('eu', 'Succeeded')]),
    ]).toEqual(['Progressing', 'Progressing', 'Succeeded']);
  });

  it.each([
    ['Open', 'f1', 'Progressing'],
    ['Closed', 'f1', 'Failed'],
    ['Closed', 'f0', 'Progressing'],
  ])(
    'with a failed target and a pull request that is %s for %s is %s',
    (reason, freight, state) => {
      const type = 'PullRequestOpen';
      expect(
        deploy({
          targets: [target('eu', 'Failed'), target('ap', 'Succeeded')],
          conditions: [healthy({ type, target: 'us', reason, freight })],
        }).state,
      ).toBe(state);
    },
  );

  it('waits until enough targets report the freight', () => {
    expect(deploy({ targets: [target('eu', 'Succeeded')] })).toEqual({
      state: 'Progressing',
      message: '1 of 3 targets ready (2 required).',
      since: ENTERED,
    });
    expect(
      deploy({
        targets: [
          target('us', 'Succeeded', { receivedAt: at(40) }),
          target('ap', 'Started'),
          target('eu', 'Succeeded', { receivedAt: at(20) }),
        ],
      }),
    ).toEqual({
      state: 'Succeeded',
      message: 'Deployed to 2 of 3 targets.',
      since: at(40),
    });
  });

  it('ignores reports for other freight or stages', () => {
    expect(
      deploy({
        targets: [
          target('eu', 'Succeeded'),
          target('us', 'Succeeded', { freight: 'f0' }),
          target('ap', 'Succeeded', { stage: 'staging' }),
        ],
      }).state,
    ).toBe('Progressing');
  });

  it('ignores renamed and removed targets', () => {
    const targets = [{ name: 'eu', labels: {} }];
    const declared = { targets, requiredTargets: 1 };
    expect(
      deploy({ stage: declared, targets: [target('old', 'Succeeded')] }).state,
    ).toBe('Progressing');
    expect(
      deploy({ stage: declared, targets: [target('old', 'Failed')] }).state,
    ).toBe('Progressing');
  });

  it('fails once too few targets can succeed', () => {
    const started = target('ap', 'Started');
    expect(deploy({ targets: [target('eu', 'Failed'), started] }).state).toBe(
      'Progressing',
    );
    expect(
      deploy({
        targets: [
          target('eu', 'Failed', {
            message: 'image not found',
            receivedAt: at(30),
          }),
          target('us', 'Failed', { receivedAt: at(20) }),
          started,
        ],
      }),
    ).toEqual({
      state: 'Failed',
      message: 'Deployment failed in eu (image not found), us.',
      since: at(30),
    });
  });

  const deployed = [target('eu', 'Succeeded'), target('us', 'Succeeded')];

  it('then waits for the health conditions', () => {
    const definition = { healthy: ['Healthy'], conditions: [watchHealthy] };
    expect(deploy({ stage: definition, targets: deployed })).toMatchObject({
      state: 'Progressing',
      message: 'Waiting for the next health check.',
    });
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [healthy({ status: 'False', message: 'HTTP 503' })],
      }),
    ).toMatchObject({
      state: 'Progressing',
      message: 'Unhealthy (HTTP 503). Waiting for it to recover.',
    });
    expect(
      deploy({ stage: definition, targets: deployed, conditions: [healthy()] }),
    ).toMatchObject({ state: 'Succeeded', since: at(60) });
  });

  it('reports the targets first, then each condition', () => {
    const definition = { healthy: ['Healthy', 'Smoke'] };
    const smoke = healthy({ type: 'Smoke', lastTransitionAt: at(70) });
    const message = (targets: TargetState[], conditions: Condition[]) =>
      deploy({ stage: definition, targets, conditions }).message;
    expect(message([], [])).toBe('0 of 3 targets ready (2 required).');
    expect(message(deployed, [smoke])).toBe(
      'Waiting for the next health check.',
    );
    expect(message(deployed, [healthy()])).toBe(
      'Waiting for the next Smoke report.',
    );
    const both = { stage: definition, targets: deployed };
    expect(deploy({ ...both, conditions: [smoke, healthy()] })).toEqual({
      state: 'Succeeded',
      message: 'Deployed to 2 of 3 targets.',
      since: at(70),
    });
  });

  it('does not show the generated type of a health check', () => {
    const type = controllerCheckType('argocd', {
      cluster: 'main',
      namespace: 'argocd',
      name: 'shop-prod',
    });
    expect(
      deploy({ stage: { healthy: [type] }, targets: deployed }).message,
    ).toBe('Waiting for the next health check.');
  });

  it('ignores conditions of other stages', () => {
    expect(
      deploy({
        stage: { healthy: ['Healthy'] },
        targets: deployed,
        conditions: [healthy({ stage: 'staging' })],
      }).state,
    ).toBe('Progressing');
  });

  it('checks every reporting target if the type is not watched', () => {
    const reports = [healthy({ target: 'eu' }), healthy({ target: 'us' })];
    const state = (conditions: Condition[]) =>
      deploy({ stage: { healthy: ['Healthy'] }, targets: deployed, conditions })
        .state;
    expect(state(reports)).toBe('Succeeded');
    expect(state([reports[0], { ...reports[1], status: 'False' }])).toBe(
      'Progressing',
    );
  });

  it.each([
    [{ status: 'False' }, 'Unhealthy in us. Waiting for it to recover.'],
    [
      { status: 'False', reason: 'Crashed' },
      'Unhealthy in us (Crashed). Waiting for it to recover.',
    ],
    [
      { status: 'Unknown', reason: 'Http', message: 'HTTP 5.3 is odd.' },
      'Not healthy yet in us (HTTP 5.3 is odd).',
    ],
  ])('reports which target is not healthy, and why: %j', (report, why) => {
    const message = (conditions: Condition[]) =>
      deploy({
        stage: {
          healthy: ['Healthy'],
          conditions: [
            { ...watchHealthy, type: 'Smoke', target: 'ap' },
            { ...watchHealthy, target: 'eu' },
            { ...watchHealthy, target: 'us' },
          ],
        },
        targets: deployed,
        conditions,
      }).message;
    const eu = healthy({ target: 'eu' });
    expect(message([eu, healthy({ target: 'us', ...report })])).toBe(why);
    expect(message([eu, healthy({ target: 'us', observedAt: at(9) })])).toBe(
      'Waiting for the next health check in us.',
    );
  });

  it('ignores health observed before the deployment', () => {
    const definition = { healthy: ['Healthy'], conditions: [watchHealthy] };
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [
          healthy({ observedAt: at(9), lastTransitionAt: at(-999) }),
        ],
      }).state,
    ).toBe('Progressing');
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [
          healthy({ observedAt: at(10), lastTransitionAt: at(-999) }),
        ],
      }),
    ).toMatchObject({ state: 'Succeeded', since: at(10) });
  });

  it('checks every watched target', () => {
    const definition = {
      healthy: ['Healthy'],
      conditions: [
        { ...watchHealthy, target: 'eu' },
        { ...watchHealthy, target: 'us' },
      ],
    };
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [healthy({ target: 'eu' })],
      }).state,
    ).toBe('Progressing');
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [healthy({ target: 'eu' }), healthy({ target: 'us' })],
      }).state,
    ).toBe('Succeeded');
  });

  it('includes the health checks of steps', () => {
    const definition = { healthy: ['Healthy'] };
    const healthChecks = [
      { ...watchHealthy, target: 'eu' },
      { ...watchHealthy, target: 'us' },
    ];
    const state = (conditions: Condition[]) =>
      evaluateDeploy({
        stage: stage(definition),
        freight: 'f1',
        since: ENTERED,
        targets: deployed,
        conditions,
        healthChecks,
      }).state;
    expect(state([healthy({ target: 'eu' })])).toBe('Progressing');
    expect(state([healthy({ target: 'eu' }), healthy({ target: 'us' })])).toBe(
      'Succeeded',
    );
  });

  it('accepts an externally reported condition', () => {
    const definition = { healthy: ['SmokeTest'] };
    expect(deploy({ stage: definition, targets: deployed }).state).toBe(
      'Progressing',
    );
    expect(
      deploy({
        stage: definition,
        targets: deployed,
        conditions: [healthy({ type: 'SmokeTest' })],
      }).state,
    ).toBe('Succeeded');
  });
});

describe('the health that the deploy phase waits for', () => {
  const eu = [target('eu', 'Succeeded')];

  it('must be about the promoted version', () => {
    const stateWith = (freight: string) =>
      deploy({
        stage: { healthy: ['Healthy'], requiredTargets: 1 },
        targets: eu,
        conditions: [healthy({ freight })],
      }).state;
    expect(stateWith('f0')).toBe('Progressing');
    expect(stateWith('f1')).toBe('Succeeded');
  });

  it('covers only the targets that have deployed it', () => {
    const stateWith = (targets: TargetState[]) =>
      deploy({
        stage: {
          healthy: ['Healthy'],
          requiredTargets: 1,
          conditions: ['eu', 'us'].map(name => ({
            ...watchHealthy,
            target: name,
          })),
        },
        targets,
        conditions: [
          healthy({ target: 'eu' }),
          healthy({ target: 'us', status: 'False' }),
        ],
      }).state;
    expect(stateWith(eu)).toBe('Succeeded');
    expect(stateWith([...eu, target('us', 'Succeeded')])).toBe('Progressing');
  });

  it('includes the blocking checks of steps', () => {
    const stateWith = (blocking: boolean) =>
      evaluateDeploy({
        stage: stage({ requiredTargets: 1 }),
        freight: 'f1',
        since: ENTERED,
        targets: eu,
        conditions: [healthy({ status: 'Unknown' })],
        healthChecks: [{ ...watchHealthy, blocking }],
      }).state;
    expect(stateWith(true)).toBe('Progressing');
    expect(stateWith(false)).toBe('Succeeded');
  });
});

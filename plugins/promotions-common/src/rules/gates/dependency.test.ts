import { minutesAgo } from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { DependencyGate, DependencyState } from '../../model';
import { dependencyRule } from './dependency';

const on = (
  name: string,
  options: Partial<DependencyState> = {},
): DependencyState => ({
  relation: 'dependsOn',
  entityRef: `component:default/${name}`,
  pipelineId: name,
  pipelineName: name,
  stage: 'prod',
  running: false,
  last: {
    promotionId: 'x',
    phase: 'Succeeded',
    finishedAt: minutesAgo(9),
    alias: 'calm-fox',
    versions: ['v1.4.0', 'main'],
  },
  ...options,
});

const ended = (
  phase: 'Failed' | 'Errored' | 'Aborted',
): DependencyState['last'] => ({
  promotionId: 'x',
  phase,
  finishedAt: minutesAgo(9),
  alias: 'calm-fox',
  versions: ['1.4.0'],
});

const evaluate = (
  dependencies: DependencyState[],
  gate: Partial<DependencyGate> = {},
) =>
  dependencyRule.evaluate(
    {
      kind: 'dependency',
      name: 'needs',
      relation: 'dependsOn',
      stage: 'prod',
      ...gate,
    },
    aGateContext({ snapshot: { dependencies } }),
  );

describe('a dependency', () => {
  it('is met if all related entities were promoted', () => {
    expect(evaluate([on('users'), on('billing')])).toMatchObject({
      status: 'Met',
      message: 'billing and users are ready in prod.',
      since: minutesAgo(9),
    });
  });

  it.each([
    ['NoDocument', 'users has no valid pipeline document.'],
    ['Removed', 'users no longer has the stage prod.'],
  ] as const)('with %s blocks only a mandatory gate', (missing, message) => {
    const dependencies = [on('users', { missing, last: undefined })];
    expect(evaluate(dependencies).status).toBe('Met');
    expect(
      dependencyRule.mandatory!.evaluate(
        { kind: 'dependency', name: 'a', relation: 'dependsOn', stage: 'prod' },
        aGateContext({ snapshot: { dependencies } }),
      ),
    ).toMatchObject({
      status: 'Unmet',
      message: expect.stringContaining(message),
    });
  });

  it('sorts entities by name, not by pipeline ID', () => {
    expect(
      evaluate([
        on('users', { pipelineId: 'a' }),
        on('billing', { pipelineId: 'b' }),
      ]).message,
    ).toBe('billing and users are ready in prod.');
  });

  it('ignores other stages and relations', () => {
    expect(evaluate([])).toMatchObject({
      status: 'Met',
      message: 'No related entity (dependsOn) has a stage prod.',
    });
    expect(
      evaluate([
        on('users', { stage: 'staging', last: undefined }),
        on('users', { relation: 'consumesApi', last: undefined }),
      ]).status,
    ).toBe('Met');
  });

  it('waits while a promotion is running', () => {
    expect(
      evaluate([on('billing'), on('users', { running: true })]),
    ).toMatchObject({
      status: 'Waiting',
      message: 'Waiting for users to finish its promotion to prod.',
      who: ['component:default/users'],
    });
  });

  it('is unmet if nothing was promoted', () => {
    expect(evaluate([on('users', { last: undefined })])).toMatchObject({
      status: 'Unmet',
      message: 'users has not been promoted to prod yet.',
      who: ['component:default/users'],
    });
  });

  it.each<['Failed' | 'Errored' | 'Aborted']>([
    ['Failed'],
    ['Errored'],
    ['Aborted'],
  ])('is unmet if the last promotion ended as %s', phase => {
    expect(evaluate([on('users', { last: ended(phase) })])).toMatchObject({
      status: 'Unmet',
      message: `The last promotion of users to prod (1.4.0) ${
        phase === 'Aborted' ? 'was aborted' : 'failed'
      }.`,
    });
  });

  it.each([
    ['^1.2.0', true],
    ['1.x', true],
    ['>=2', false],
    ['^1.5.0', false],
  ])('checks the version against the range %s', (constraint, met) => {
    const answer = evaluate([on('users')], { constraint });
    expect(answer.status).toBe(met ? 'Met' : 'Unmet');
    expect(answer.message).toBe(
      met
        ? 'users is ready in prod.'
        : `users has v1.4.0 in prod, which does not satisfy ${constraint}.`,
    );
  });

  it('lists all open dependencies by name', () => {
    expect(
      evaluate([
        on('users', { running: true }),
        on('billing', { last: undefined }),
        on('mail', { entityRef: 'component:other/mail', running: true }),
      ]),
    ).toMatchObject({
      status: 'Unmet',
      message:
        'billing has not been promoted to prod yet. Waiting for other/mail to finish its promotion to prod. Waiting for users to finish its promotion to prod.',
      who: [
        'component:default/billing',
        'component:other/mail',
        'component:default/users',
      ],
    });
  });

  it('names the pipeline if it differs from the entity', () => {
    expect(
      evaluate([on('users', { pipelineName: 'nightly', running: true })])
        .message,
    ).toBe('Waiting for users (nightly) to finish its promotion to prod.');
  });
});

describe('the result of a dependency gate', () => {
  const earlier = (name: string, minutes: number) =>
    on(name, {
      last: { ...on(name).last!, finishedAt: minutesAgo(minutes) },
    });

  it('lists all dependencies in a stable order, with the latest promotion time', () => {
    const [a, b, c] = [earlier('a', 5), earlier('b', 3), earlier('c', 7)];
    for (const states of [
      [a, b, c],
      [c, b, a],
      [b, a, c],
    ]) {
      expect(evaluate(states)).toEqual({
        status: 'Met',
        message: 'a, b and c are ready in prod.',
        since: minutesAgo(3),
        details: {
          relation: 'dependsOn',
          stage: 'prod',
          dependencies: [a, b, c],
        },
      });
    }
    expect(evaluate([a], { constraint: '^1.0.0' }).details).toEqual({
      relation: 'dependsOn',
      stage: 'prod',
      constraint: '^1.0.0',
      dependencies: [a],
    });
    expect(evaluate([])).not.toHaveProperty('since');
  });

  it('breaks ties by pipeline ID', () => {
    const [x, y] = ['x', 'y'].map(pipelineId => ({ ...on('a'), pipelineId }));
    for (const states of [
      [x, y],
      [y, x],
    ]) {
      expect(evaluate(states).details?.dependencies).toEqual([x, y]);
    }
  });

  it('is the same for all freight', () => {
    const gate: DependencyGate = {
      kind: 'dependency',
      name: 'needs',
      relation: 'dependsOn',
      stage: 'prod',
    };
    expect(dependencyRule.sameForAllFreight?.(gate, {})).toBe(true);
    expect(dependencyRule.class).toBe('state');
  });
});

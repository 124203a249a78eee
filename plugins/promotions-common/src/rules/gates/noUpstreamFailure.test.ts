import { aRequest, aStage, minutesAgo } from '@promotions/testkit/snapshots';
import { aGateContext } from '../decision/__testUtils__/gateContext';
import { StageRun, StageTask } from '../../model';
import { noUpstreamFailureRule } from './noUpstreamFailure';

const run = (
  stage: string,
  state: StageRun['state'],
  options: Partial<StageRun> = {},
): StageRun => ({
  id: `run-${stage}`,
  stage,
  freight: 'f1',
  state,
  deploy: 'Succeeded',
  verification: state === 'Progressing' ? 'Progressing' : 'Succeeded',
  promotionTasks: 'Succeeded',
  round: 1,
  message: 'The smoke test failed.',
  startedAt: minutesAgo(10),
  finishedAt: minutesAgo(8),
  ...options,
});

const evaluate = (
  runs: StageRun[],
  options: Parameters<typeof aGateContext>[0] = {},
) =>
  noUpstreamFailureRule.evaluate(
    { kind: 'noUpstreamFailure', name: 'clean' },
    aGateContext({ snapshot: { runs }, ...options }),
  );

describe('a noUpstreamFailure gate', () => {
  it.each<[string, StageRun[]]>([
    ['nothing has run', []],
    [
      'all runs succeeded',
      [run('qa', 'Succeeded'), run('staging', 'Succeeded')],
    ],
    ['a run is in progress', [run('qa', 'Progressing')]],
    ['a run was superseded', [run('qa', 'Superseded')]],
    ['a rerun succeeded', [run('qa', 'Succeeded', { round: 2 })]],
    [
      'a non-blocking task failed',
      [run('qa', 'Succeeded', { promotionTasks: 'Warning' })],
    ],
    ['other freight has failed', [run('qa', 'Failed', { freight: 'f2' })]],
    ['it has failed in a stage that is not upstream', [run('dev', 'Failed')]],
  ])('is met if %s', (_, runs) => {
    expect(evaluate(runs)).toEqual({
      status: 'Met',
      message: 'No upstream failures.',
    });
  });

  it.each<[string, StageRun]>([
    ['the run', run('qa', 'Failed')],
    ['its deployment', run('qa', 'Superseded', { deploy: 'Failed' })],
    ['its verification', run('qa', 'Superseded', { verification: 'Failed' })],
    [
      'a blocking promotion task',
      run('qa', 'Superseded', { promotionTasks: 'Failed' }),
    ],
    [
      'the round before a superseded rerun',
      run('qa', 'Superseded', { verification: 'Deprecated', round: 2 }),
    ],
  ])('is unmet if %s failed in any upstream', (_, failed) => {
    expect(evaluate([run('staging', 'Succeeded'), failed])).toMatchObject({
      status: 'Unmet',
      message: 'Failed in qa. Promote or verify it there again.',
      since: minutesAgo(8),
      who: ['qa'],
      details: {
        failed: [
          { stage: 'qa', run: 'run-qa', message: 'The smoke test failed.' },
        ],
      },
    });
  });

  it('is unmet as soon as a blocking task fails', () => {
    const task = (overrides: Partial<StageTask>): StageTask => ({
      id: 't1',
      runId: 'run-qa',
      stage: 'qa',
      freight: 'f1',
      phase: 'promotionTasks',
      round: 2,
      position: 0,
      name: 'tag',
      uses: ['http'],
      blocking: true,
      state: 'Failed',
      createdAt: minutesAgo(9),
      ...overrides,
    });
    const statusWith = (overrides: Partial<StageTask>) =>
      evaluate([], {
        snapshot: {
          runs: [run('qa', 'Progressing', { round: 2 })],
          tasks: [task(overrides)],
        },
      }).status;
    expect(statusWith({})).toBe('Unmet');
    expect(statusWith({ blocking: false })).toBe('Waiting');
    expect(statusWith({ round: 1 })).toBe('Waiting');
  });

  it('waits during a rerun', () => {
    const again = run('qa', 'Progressing', { round: 2, message: 'Waiting.' });
    expect(evaluate([run('staging', 'Succeeded'), again])).toEqual({
      status: 'Waiting',
      message: 'Waiting for tasks to rerun in qa.',
      who: ['qa'],
      details: { again: [{ stage: 'qa', run: 'run-qa', message: 'Waiting.' }] },
    });
    expect(evaluate([run('staging', 'Failed'), again]).status).toBe('Unmet');
  });

  it('names all failed stages', () => {
    expect(
      evaluate([run('staging', 'Failed'), run('qa', 'Failed')]).message,
    ).toContain('Failed in qa and staging.');
  });

  it('reports the earliest failure', () => {
    const later = run('qa', 'Failed', { finishedAt: minutesAgo(2) });
    expect(evaluate([later, run('staging', 'Failed')]).since).toBe(
      minutesAgo(8),
    );
  });

  it("checks only the upstreams of the freight's origin", () => {
    const stage = aStage('prod', {
      freight: [
        aRequest({ stages: ['dev'] }, 'db'),
        aRequest({ stages: ['qa'] }),
      ],
    });
    expect(evaluate([run('dev', 'Failed')], { stage }).status).toBe('Met');
    expect(evaluate([run('qa', 'Failed')], { stage }).status).toBe('Unmet');
  });

  it('uses the latest run, in any order', () => {
    const failed = run('qa', 'Failed', { id: 'b', startedAt: minutesAgo(20) });
    const healed = run('qa', 'Succeeded', { id: 'a' });
    expect(evaluate([failed, healed]).status).toBe('Met');
    expect(evaluate([healed, failed]).status).toBe('Met');
    expect(
      evaluate([healed, { ...failed, startedAt: minutesAgo(1) }]).status,
    ).toBe('Unmet');
  });

  it('is met for a direct request', () => {
    expect(
      evaluate([run('qa', 'Failed')], {
        stage: aStage('prod', { freight: [aRequest()] }),
      }).status,
    ).toBe('Met');
  });
});

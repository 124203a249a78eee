import { aPromotion } from '@promotions/testkit/snapshots';
import { Promotion, StageRun } from '../../model';
import { releaseOutcome, releaseRun } from './release';

const succeeded: StageRun = {
  id: 'r1',
  stage: 'prod',
  freight: 'f1',
  state: 'Succeeded',
  deploy: 'Succeeded',
  verification: 'Succeeded',
  promotionTasks: 'Succeeded',
  round: 1,
  message: 'How the run is.',
  startedAt: '2026-01-10T11:00:00.000Z',
};

const inProgress = { state: 'Progressing', promotionTasks: 'Pending' } as const;

function stateOf(
  phase: Promotion['phase'],
  run?: Partial<StageRun>,
  rollback?: { reason?: string },
) {
  return releaseOutcome({
    promotion: aPromotion('prod', 'f1', phase, { message: 'How it is.' }),
    run: run && { ...succeeded, ...run },
    rollback,
  });
}

describe('releaseRun', () => {
  const set = aPromotion('prod', 'f1', 'Succeeded', {
    freight: ['f1', 'f2'],
    finishedAt: '2026-01-10T12:00:00.000Z',
  });
  const own = {
    ...succeeded,
    id: 'r9',
    promotionId: set.id,
    startedAt: set.finishedAt!,
  };
  const other = { ...succeeded, freight: 'f2' };

  it.each(['Progressing', 'Superseded', 'Failed'] as const)(
    'prefers the %s run of a member to a successful one',
    state => {
      expect(releaseRun(set, [own, { ...other, state }])?.state).toBe(state);
    },
  );

  it('ignores the runs of earlier and later stays, and of other stages', () => {
    const failed = { ...other, id: 'r0', state: 'Failed' as const };
    const runs = [
      { ...failed, startedAt: '2026-01-10T10:00:00.000Z' },
      { ...failed, startedAt: '2026-01-10T13:00:00.000Z' },
      { ...failed, stage: 'dev', startedAt: own.startedAt },
    ];

    expect(releaseRun(set, [...runs, other, own])).toBe(own);
  });
});

describe('releaseOutcome', () => {
  it.each<[Promotion['phase'], string]>([
    ['Pending', 'Waiting'],
    ['Running', 'Promoting'],
    ['Failed', 'Failed'],
    ['Errored', 'Failed'],
    ['Aborted', 'Aborted'],
    ['Succeeded', 'Succeeded'],
  ])('maps a %s promotion without a run to %s', (phase, state) => {
    expect(stateOf(phase)).toEqual({ state, message: 'How it is.' });
  });

  it.each<[string, Partial<StageRun>, string]>([
    ['succeeded', {}, 'Succeeded'],
    ['has a warning', { verification: 'Warning' }, 'Succeeded'],
    [
      'waits for targets',
      { ...inProgress, deploy: 'Progressing', verification: 'Pending' },
      'Deploying',
    ],
    [
      'is verifying',
      { ...inProgress, verification: 'Progressing' },
      'Verifying',
    ],
    ['runs its promotion tasks', inProgress, 'Finishing'],
    [
      'failed to deploy',
      { state: 'Failed', deploy: 'Failed', verification: 'Deprecated' },
      'Failed',
    ],
    [
      'failed verification',
      { state: 'Failed', verification: 'Failed' },
      'Failed',
    ],
    [
      'failed and was then superseded',
      { state: 'Superseded', verification: 'Failed' },
      'Failed',
    ],
    [
      'was superseded',
      { state: 'Superseded', verification: 'Deprecated' },
      'Superseded',
    ],
  ])('follows a run that %s', (_which, run, state) => {
    expect(stateOf('Succeeded', run)).toEqual({
      state,
      message: 'How the run is.',
      runId: 'r1',
    });
  });

  it('is Failed and names the user if the checks were aborted', () => {
    const aborted: Partial<StageRun> = {
      state: 'Failed',
      verification: 'Failed',
      message: 'Aborted by ada.',
      abortedBy: 'user:default/ada',
    };
    expect(stateOf('Succeeded', aborted)).toEqual({
      state: 'Failed',
      message: 'Tasks aborted by ada.',
      runId: 'r1',
    });
  });

  it('is RolledBack with the reason', () => {
    const run = { state: 'Failed', deploy: 'Failed' } as const;
    expect(stateOf('Succeeded', run, { reason: 'It was unhealthy.' })).toEqual({
      state: 'RolledBack',
      message: 'It was unhealthy.',
      runId: 'r1',
    });
    expect(stateOf('Succeeded', run, {}).message).toBe('How the run is.');
  });
});

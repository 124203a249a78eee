import { argoCdState } from './argocdState';

const [OLD, FAILED, REVERT] = ['a', 'b', 'c'].map(it => it.repeat(40));

/** An Application that is Synced with one commit, and whose sync of another has failed. */
const readDeployment = (compared: string, reconciledAt: string) =>
  argoCdState({
    phase: 'Failed',
    revision: FAILED,
    finishedAt: '2026-01-10T12:00:00Z',
    results: [{ kind: 'Job', hookType: 'PreSync', hookPhase: 'Failed' }],
    health: 'Healthy',
    sync: 'Synced',
    comparedRevisions: [compared],
    reconciledAt,
  }).deployment;

it('does not take a comparison from before a failed sync for a revert', () => {
  expect(readDeployment(OLD, '2026-01-10T11:59:00Z')).toMatchObject({
    phase: 'Failed',
    sources: [{ revision: FAILED }],
  });
});

it('ends the failure with a later revert', () => {
  expect(readDeployment(REVERT, '2026-01-10T12:01:00Z')).toMatchObject({
    phase: 'Succeeded',
    sources: [{ revision: REVERT }],
  });
});

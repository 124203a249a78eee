import { findCondition } from '../lib/Manifest';
import { readRecording } from '../lib/recording';
import { findDeployer } from './queries';
import { replayStep } from './replayStep';

const RESET_AT = 'reconcile.fluxcd.io/resetAt';

it.each([
  ['slow-pods', ['GitRepository']],
  ['helm-rollback', ['GitRepository', 'HelmRepository', 'HelmChart']],
])(
  'requests only the sources for the healthy release of %s',
  async (name, sources) => {
    const result = await replayStep(readRecording(name), '1.1.0');
    expect(result).toMatchObject({
      status: 'Succeeded',
      workload: { version: '1.1.0', isReady: true },
    });
    expect(result.requests.map(({ kind }) => kind)).toEqual(sources);
  },
);

it('refreshes the index for a new chart while the parent still waits', async () => {
  const result = await replayStep(readRecording('new-chart'), '1.1.0');
  expect(result).toMatchObject({
    status: 'Succeeded',
    workload: { version: '1.1.0', isReady: true },
  });
  const { frame } = result.requests.find(it => it.kind === 'HelmRepository')!;
  expect(
    findCondition(frame.objects['Kustomization/apps'], 'Ready')?.status,
  ).toBe('Unknown');
});

it.each([
  ['invalid-manifest', /cannot apply.*cart/],
  ['suspended', /is suspended/],
  ['broken-neighbor', /cart.*another component/],
  ['post-build', /apps.*infrastructure/],
  ['values-from', /apps.*infrastructure/],
])(
  'names the obstacle of %s, and succeeds after the repair',
  async (name, obstacle) => {
    const result = await replayStep(readRecording(name), '1.2.0', {
      hasLaterStep: true,
    });
    expect(result.messages).toContainEqual(expect.stringMatching(obstacle));
    expect(result).toMatchObject({
      status: 'Succeeded',
      workload: { version: '1.2.0', isReady: true },
    });
  },
);

describe('after a failed health check', () => {
  const recording = readRecording('slow-pods');

  it('leaves the decision to its health check if it is the last step', async () => {
    expect(await replayStep(recording, '1.2.0')).toMatchObject({
      status: 'Succeeded',
      message: expect.stringContaining('not ready'),
      healthChecks: [{ blocking: true }],
      workload: { version: '1.2.0', isReady: false },
      requests: [{ kind: 'GitRepository' }],
    });
  });

  it('fails if a step follows', async () => {
    expect(
      await replayStep(recording, '1.2.0', { hasLaterStep: true }),
    ).toMatchObject({
      status: 'Failed',
      message: expect.stringMatching(/Deployment.*web/),
    });
  });
});

describe('with a HelmRelease that stalls', () => {
  const recording = readRecording('helm-reset');

  it('fails once Helm has restored the previous release', async () => {
    expect(await replayStep(recording, '1.2.0')).toMatchObject({
      status: 'Failed',
      output: { rollout: 'undone' },
      workload: { version: '1.1.0' },
    });
  });

  it.each([
    ["resets it for a user's retry", true, ['HelmRelease']],
    ['does not reset it for another promotion', false, []],
  ])('%s', async (_, isRetry, reset) => {
    const stalled = recording.frames.find(it =>
      findCondition(findDeployer(it), 'Stalled'),
    )!;
    const { requests } = await replayStep(
      { ...recording, frames: [stalled] },
      '1.2.0',
      { isRetry },
    );
    expect(
      requests.filter(it => it.annotations[RESET_AT]).map(it => it.kind),
    ).toEqual(reset);
  });
});

import { fluxOutcome, readFluxStatus } from './flux';

const condition = (
  type: string,
  status: string,
  reason: string,
  message = '',
) => ({ type, status, reason, message });
const notReady = (reason: string, message = '') =>
  condition('Ready', 'False', reason, message);

function summary(...args: Parameters<typeof readFluxStatus>): string {
  const { meaning, deployment } = readFluxStatus(...args)!;
  return [
    meaning,
    deployment?.phase,
    ...Object.values(deployment?.revisions ?? {}),
  ]
    .join(' ')
    .trim();
}

describe('a Kustomization that has applied revision a', () => {
  const attempt = (revision: string, ...conditions: object[]) =>
    summary('Kustomization', {
      conditions,
      lastAppliedRevision: 'a',
      lastAttemptedRevision: revision,
    });
  const webhook =
    'dry-run failed: failed calling webhook: context deadline exceeded';

  it.each([
    ['Progressing', '', 'progressing', 'progressing Started b'],
    ['BuildFailed', '', 'failed', 'failed Failed b'],
    ['BuildFailed', 'dial tcp: i/o timeout', 'transient', 'transient'],
    ['ReconciliationFailed', 'field is immutable', 'failed', 'failed Failed b'],
    ['ReconciliationFailed', webhook, 'transient', 'transient'],
    ['PruneFailed', '', 'failed', 'failed Failed b'],
    [
      'HealthCheckFailed',
      'context deadline exceeded',
      'unhealthy Failed a',
      'unhealthy Failed b',
    ],
    ['HealthCheckCanceled', '', 'transient', 'transient'],
    ['ArtifactFailed', 'artifact not found', 'transient', 'transient'],
    ['DependencyNotReady', '', 'transient', 'transient'],
    ['DirectoryCreationFailed', '', 'transient', 'transient'],
    ['AccessDenied', '', 'misconfigured', 'misconfigured'],
    ['InvalidCELExpression', '', 'misconfigured', 'misconfigured'],
    ['FeatureGateDisabled', '', 'misconfigured', 'misconfigured'],
    ['SomethingNew', '', 'unknown', 'unknown'],
  ])(
    'reads %s "%s" as "%s" for a, and as "%s" for b',
    (reason, message, same, next) => {
      expect(attempt('a', notReady(reason, message))).toBe(same);
      expect(attempt('b', notReady(reason, message))).toBe(next);
    },
  );

  it('blames a missing path on the fetched revision, not on an earlier attempt', () => {
    const missing = notReady('ArtifactFailed', 'kustomization path not found');
    const fetching = (revision: string) =>
      condition(
        'Reconciling',
        'True',
        'ProgressingWithRetry',
        `Fetching manifests for revision ${revision} with a timeout of 5m0s`,
      );
    expect(attempt('b', missing, fetching('c'))).toBe('failed Failed c');
    expect(attempt('b', missing, fetching('a'))).toBe('failed');
    expect(attempt('b', missing)).toBe('failed');
  });

  it('is misconfigured if it stalls for an unknown reason', () => {
    expect(
      attempt('b', notReady('New'), condition('Stalled', 'True', 'New')),
    ).toBe('misconfigured');
  });
});

describe('a HelmRelease that runs chart 1.0.0', () => {
  const running = {
    version: 1,
    chartVersion: '1.0.0',
    appVersion: 'app-1',
    status: 'deployed',
  };
  const next = {
    version: 2,
    chartVersion: '2.0.0',
    appVersion: 'app-2',
    status: 'failed',
  };
  const status = (conditions: object[], history = [running]) => ({
    conditions,
    history,
    lastAttemptedRevision: '2.0.0',
  });
  const read = (...args: Parameters<typeof status>) =>
    summary('HelmRelease', status(...args));
  const upgradeFailed = condition(
    'Released',
    'False',
    'UpgradeFailed',
    'timed out',
  );

  it.each([
    ['InstallFailed', 'failed Failed 2.0.0'],
    ['UpgradeFailed', 'failed Failed 2.0.0'],
    ['Progressing', 'progressing'],
    ['AwaitingTests', 'transient'],
    ['SourceNotReady', 'transient'],
    ['ArtifactFailed', 'transient'],
    ['ValuesError', 'transient'],
    ['PendingRelease', 'transient'],
    ['RESTClientError', 'transient'],
    ['StateError', 'transient'],
    ['ReconcileError', 'transient'],
    ['ChartMutateError', 'misconfigured'],
    ['DriftDetected', 'unknown'],
    ['DriftCorrectionFailed', 'unknown'],
  ])('reads %s as "%s"', (reason, expected) => {
    expect(read([notReady(reason)])).toBe(expected);
  });

  it.each([
    'RollbackSucceeded',
    'RollbackFailed',
    'UninstallSucceeded',
    'UninstallFailed',
  ])('reports the failure that led to %s', reason => {
    const history = [{ ...running, version: 3 }, next];
    expect(
      fluxOutcome(
        'HelmRelease',
        status([notReady(reason), upgradeFailed], history),
      ),
    ).toEqual({
      failed: true,
      reason: 'UpgradeFailed',
      message: 'timed out',
      revisions: { revision: '2.0.0', 'app-version': 'app-2' },
    });
  });

  it.each([
    ["timeout waiting for: [Deployment/apps/web status: 'InProgress']", true],
    ['rate: Wait(n=1) would exceed context deadline', true],
    [
      "pre-upgrade hooks failed: [Job/apps/migrate status: 'Failed']",
      undefined,
    ],
  ])('reads "%s" as applied: %s', (message, applied) => {
    const failure = status(
      [notReady('UpgradeFailed', message)],
      [next, running],
    );
    expect(readFluxStatus('HelmRelease', failure)?.deployment?.applied).toBe(
      applied,
    );
  });

  it('reports a release whose tests failed, although Helm lists it as deployed', () => {
    const history = [
      { ...next, status: 'deployed' },
      { ...running, status: 'superseded' },
    ];
    expect(read([notReady('TestFailed')], history)).toBe(
      'failed Failed 2.0.0 app-2',
    );
  });

  it('reports the failure while it is out of retries, whatever Ready says', () => {
    expect(
      read([
        condition('Ready', 'Unknown', 'Progressing'),
        condition('Stalled', 'True', 'RetriesExceeded'),
      ]),
    ).toBe('failed Failed 2.0.0');
  });

  it('does not fail the running chart if only its values changed', () => {
    expect(
      fluxOutcome('HelmRelease', {
        ...status(
          [notReady('UpgradeFailed')],
          [{ ...running, version: 2, status: 'failed' }, running],
        ),
        lastAttemptedRevision: '1.0.0',
      }),
    ).toBeUndefined();
  });

  it('does not fail while it is uninstalled to be renamed', () => {
    expect(
      read([
        notReady('UninstallSucceeded'),
        condition('Released', 'False', 'UninstallSucceeded'),
      ]),
    ).toBe('transient');
  });
});

it('lists a commit whose failed check is not in the history yet', () => {
  const [from, to] = ['a', 'b'].map(it => it.repeat(40));
  const { changes } = readFluxStatus('Kustomization', {
    conditions: [notReady('HealthCheckFailed')],
    lastAttemptedRevision: `main@sha1:${to}`,
    history: [
      {
        digest: 'sha256:1',
        lastReconciledStatus: 'ReconciliationSucceeded',
        metadata: { revision: `main@sha1:${from}` },
      },
    ],
  })!;
  expect(changes?.at(-1)).toEqual({ from: [from], to: [to] });
});

it('lists a Helm upgrade with the same chart and values, but not its retry', () => {
  const history = ['deployed', 'failed', 'failed'].map((status, n) => ({
    status,
    version: n + 1,
    lastDeployed: `2026-01-10T12:0${n}:00.000Z`,
  }));
  const { changes } = readFluxStatus('HelmRelease', {
    conditions: [notReady('UpgradeFailed')],
    history,
  })!;
  expect(changes?.map(it => it.at)).toEqual(
    history.slice(0, 2).map(it => it.lastDeployed),
  );
});

import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import {
  argoCdFacts,
  argoCdState,
} from '@promotions/backstage-plugin-promotions-node/internal';
import assert from 'node:assert';
import { Application, REFRESH } from './application';
import { SyncContext } from './context';
import { buildHealthChecks } from './healthCheck';
import { SyncAttempt, cancellation, nextAction } from './operation';
import { toPatch } from './patches';
import { isSyncingPromoted } from './termination';

const [OLD, OURS, LATER] = ['a', 'b', 'c'].map(digit => digit.repeat(40));
const source = {
  repoURL: 'git@git.example.com:shop/deploy.git',
  targetRevision: 'main',
};
const repository = 'https://git.example.com/shop/deploy';
const pushed = { left: [{ revision: OURS, repository, branch: 'main' }] };
const PRUNING = { syncPolicy: { automated: { prune: true } } };
const REFRESHED = { refreshes: 1 };
const EXHAUSTED = { refreshes: 5 };

type Status = Application['status'];

function app(spec: Application['spec'] = {}, status: Status = {}): Application {
  return {
    metadata: { name: 'shop', annotations: { 'promotions.update': 'true' } },
    spec: { source, ...spec },
    status: { ...at(OURS), resources: [{}], ...status },
  };
}

function at(revision: string) {
  return { sync: { status: 'OutOfSync', revision, comparedTo: { source } } };
}

function step(config: Partial<SyncContext['config']> = {}, more = {}) {
  return createMockStepContext({
    config: { cluster: 'main', namespace: 'argocd', name: 'shop', ...config },
    ...more,
  });
}

/** Returns the next action, with its request as a patch for Kubernetes. */
async function nextPatch(...args: Parameters<typeof nextAction>) {
  const progress = await nextAction(...args);
  const request = progress.status === 'Running' ? progress.request : undefined;
  return { ...progress, ...(request && { patch: toPatch(args[0], request) }) };
}

const syncs = (sync: object) => ({ patch: { operation: { sync } } });
const fails = (text: string) =>
  expect.objectContaining({
    status: 'Failed',
    message: expect.stringContaining(text),
  });
const own = {
  initiatedBy: { username: `promotions/${step().idempotencyKey}` },
};

describe.each([
  ['refresh', { metadata: { name: 'shop', annotations: { [REFRESH]: 'a' } } }],
  ['sync', { operation: own }],
])('a %s request that Argo CD has missed', (_, request) => {
  beforeEach(() => jest.useFakeTimers({ now: new Date('2026-01-10T12:00Z') }));
  afterEach(() => jest.useRealTimers());

  it('changes the Application every ten seconds', async () => {
    const application = { ...app(PRUNING), ...request };
    let attempt: SyncAttempt = REFRESHED;
    const patches = [];
    for (let poll = 0; poll < 5; poll++) {
      const progress = await nextPatch(application, step(), attempt);
      assert(progress.status === 'Running');
      patches.push(progress.patch);
      attempt = progress.attempt;
      jest.advanceTimersByTime(5000);
    }

    const remindedAt = (second: number) => ({
      metadata: {
        annotations: {
          'promotions.remindedAt': `2026-01-10T12:00:${second}.000Z`,
        },
      },
    });
    expect(patches).toEqual([
      undefined,
      undefined,
      remindedAt(10),
      remindedAt(10),
      remindedAt(20),
    ]);
  });
});

it('does not change an Application whose sync is running', async () => {
  const operationState = { phase: 'Running', operation: own };
  const application = { ...app({}, { operationState }), operation: own };
  const attempt = { ...REFRESHED, pendingSince: 0 };
  expect(await nextPatch(application, step(), attempt)).toEqual({
    status: 'Running',
    message: 'Waiting for Argo CD to sync shop.',
    attempt: REFRESHED,
    isRollingOut: true,
  });
});

describe('pruning', () => {
  it.each([
    [undefined, undefined, false],
    [{ prune: true }, undefined, true],
    [{ prune: true, enabled: false }, undefined, false],
    [{ prune: true }, false, false],
    [undefined, true, true],
  ])(
    'with automation %j and prune: %s is %s',
    async (automated, set, prune) => {
      const application = app({ syncPolicy: { automated } });
      expect(
        await nextPatch(application, step({ prune: set }), REFRESHED),
      ).toMatchObject(syncs({ prune }));
    },
  );

  it('refreshes first, and then syncs only the inspected revision', async () => {
    const retry = { limit: 2, refresh: true };
    const application = app({ syncPolicy: { ...PRUNING.syncPolicy, retry } });
    const annotations = { [REFRESH]: 'normal' };
    expect(await nextPatch(application, step(), undefined)).toMatchObject({
      patch: { metadata: { annotations } },
      attempt: REFRESHED,
    });
    const refreshing = { ...application, metadata: { name: 'a', annotations } };
    expect(await nextPatch(refreshing, step(), REFRESHED)).not.toHaveProperty(
      'patch',
    );
    expect(await nextPatch(application, step(), REFRESHED)).toMatchObject({
      patch: {
        operation: {
          sync: { revision: OURS, source },
          retry: { limit: 2, refresh: false },
        },
      },
    });
  });

  it('rejects pruning everything except hooks, unless that is allowed', async () => {
    const status = { resources: [{ requiresPruning: true }, { hook: true }] };
    const allowing = { syncPolicy: { automated: { allowEmpty: true } } };
    const move = (spec: object, config: object) =>
      nextPatch(app(spec, status), step(config), REFRESHED);
    expect(await move(PRUNING, {})).toEqual(fails('wipe out all resources'));
    expect(await move(PRUNING, { allowEmpty: true })).toMatchObject(syncs({}));
    expect(await move(allowing, { prune: true })).toMatchObject(syncs({}));
  });

  it('fails if an empty source left the old version running', async () => {
    const syncResult = { resources: [{ status: 'PruneSkipped' }] };
    const operationState = { phase: 'Succeeded', operation: own, syncResult };
    expect(
      await nextPatch(app({}, { operationState }), step(), undefined),
    ).toEqual(fails('Nothing was applied'));
  });

  it("fails with Argo CD's reason if the source cannot be compared", async () => {
    const application = app(PRUNING, {
      sync: { status: 'Unknown' },
      conditions: [{ type: 'ComparisonError', message: 'no such path' }],
    });
    expect(await nextPatch(application, step(), EXHAUSTED)).toEqual(
      fails('no such path'),
    );
  });
});

describe('a sync window', () => {
  it.each([
    ['person', false],
    ['policy', true],
    ['service', true],
  ])(
    'treats a promotion by a %s as automated: %s',
    async (trigger, automated) => {
      expect(
        await nextPatch(app(), step({}, { promotion: { trigger } }), undefined),
      ).toMatchObject({ patch: { operation: { initiatedBy: { automated } } } });
    },
  );

  it.each(['Healthy', 'Degraded'])(
    'is the reason for waiting while %s, and an aborted sync is removed',
    async status => {
      const message = 'Sync operation blocked by sync window';
      const operationState = { phase: 'Running', operation: own, message };
      const health = { status };
      const blocked = {
        ...app({}, { operationState, health }),
        operation: own,
      };
      expect(await nextPatch(blocked, step(), undefined)).toMatchObject({
        status: 'Running',
        message: 'Waiting for the sync window of shop to open.',
        waitingFor: 'window',
      });
      expect(toPatch(blocked, cancellation(blocked, step())!)).toMatchObject({
        operation: null,
      });
    },
  );
});

it.each([
  ['Suspended', 'waiting for healthy state of argoproj.io/Rollout/a', 'person'],
  ['Suspended', 'waiting for healthy state of batch/CronJob/a', undefined],
  ['Progressing', 'waiting for healthy state of apps/Deployment/a', undefined],
  ['Suspended', 'waiting for completion of hook batch/Job/a', undefined],
  ['Healthy', 'Sync operation blocked by sync window: invalid', undefined],
])(
  'a sync that is %s and "%s" waits for: %s',
  async (status, message, wait) => {
    const operationState = { phase: 'Running', operation: own, message };
    const syncing = app({}, { operationState, health: { status } });
    expect(
      await nextPatch({ ...syncing, operation: own }, step(), undefined),
    ).toMatchObject({
      message: expect.stringContaining(message),
      waitingFor: wait,
      isRollingOut: !wait,
    });
  },
);

it.each([
  ['a hook failed', true],
  ['rpc error: code = Unavailable desc = connection error', false],
])(
  'a sync that is retried after "%s" rolls out: %s',
  async (error, expected) => {
    const message = `${error}. Retrying attempt #1 at 12:00PM.`;
    const automated = { sync: { revision: OURS } };
    for (const operation of [own, automated]) {
      const operationState = { phase: 'Running', operation, message };
      const retrying = { ...app({}, { operationState }), operation };
      expect(
        await nextPatch(retrying, step({}, pushed), undefined),
      ).toMatchObject({ isRollingOut: expected });
    }
  },
);

describe('the promoted revision', () => {
  const chart = { repoURL: 'charts.example.com', chart: 'shop' };
  const hydrated = (drySHA: string, phase = 'Hydrated') =>
    app(
      { sourceHydrator: { drySource: source } },
      {
        ...at(LATER),
        sourceHydrator: {
          currentOperation: { phase, message: 'bad values' },
          lastSuccessfulOperation: { drySHA, hydratedSHA: LATER },
        },
      },
    );
  const missing = fails(
    `does not contain the promoted revision ${OURS}, or has another version than the promoted one. If a later commit changed the version`,
  );

  it.each<[string, Application, object]>([
    ['is the source', app(), syncs({ revision: OURS })],
    ['is not in the source', app({}, at(OLD)), missing],
    ['is below a later commit', app({}, at(LATER)), syncs({ revision: LATER })],
    [
      'is the second source',
      app(
        { sources: [chart, source] },
        { sync: { status: 'OutOfSync', revisions: ['1.0.0', OURS] } },
      ),
      syncs({ revisions: ['1.0.0', OURS] }),
    ],
    ['is hydrated', hydrated(OURS), syncs({ revision: LATER })],
    ['is not hydrated', hydrated(OLD), missing],
    ['fails to hydrate', hydrated(OLD, 'Failed'), fails('bad values')],
    [
      'is on another branch',
      app({ source: { ...source, targetRevision: 'release' } }, at(OLD)),
      missing,
    ],
    [
      'is for another repository',
      app({ source: { repoURL: 'https://git.example.com/other' } }, at(OLD)),
      syncs({}),
    ],
  ])('%s', async (_, application, expected) => {
    const commitsIn: SyncContext['commitsIn'] = async ({ commit, among }) =>
      commit === LATER ? among : [];
    const context = step({}, { ...pushed, commitsIn });
    expect(await nextPatch(application, context, EXHAUSTED)).toMatchObject(
      expected,
    );
  });

  const commit = { kind: 'commit', repository, commit: OLD };
  it.each([
    ['CI can deliver it', 'release', 'wait-for-condition', [], syncs({})],
    ['it has the version', 'release', 'notify', [commit], syncs({})],
    ['nothing can deliver it', 'release', 'git-open-pr', [], missing],
    ['it may be the pushed one', 'HEAD', 'wait-for-condition', [], missing],
  ])(
    'for another branch if %s',
    async (_, targetRevision, between, artifacts, expected) => {
      const steps = ['git-push', between, 'argocd-sync'].map(uses => ({
        id: uses,
        uses,
      }));
      const context = step(
        {},
        {
          ...pushed,
          alias: 'argocd-sync',
          stage: { promotion: { steps } },
          freight: [{ artifacts }],
        },
      );
      const application = app(
        { source: { ...source, targetRevision } },
        at(OLD),
      );
      expect(await nextPatch(application, context, EXHAUSTED)).toMatchObject(
        expected,
      );
    },
  );

  it('is not expected of an update if it is on another branch', async () => {
    const left = [{ revision: OURS, repository, branch: 'audit' }];
    const context = step({ sources: [{ images: ['shop:2'] }] }, { left });
    expect(await nextPatch(app({}, at(OLD)), context, EXHAUSTED)).toMatchObject(
      syncs({}),
    );
  });

  it('can be set explicitly or disabled', async () => {
    const move = (revision: string | false) =>
      nextPatch(app({}, at(OLD)), step({ revision }, pushed), EXHAUSTED);
    expect(await move('1.2.0')).toEqual(fails('promoted revision 1.2.0'));
    expect(await move(OLD)).toMatchObject(syncs({ revision: OLD }));
    expect(await move(false)).toMatchObject(syncs({}));
  });

  it('is not synced again after the automated sync, unless that was earlier', async () => {
    const finishedAt = '2026-01-10T12:00:00Z';
    const syncResult = { revision: OURS };
    const operationState = { phase: 'Succeeded', finishedAt, syncResult };
    const move = (previousSync?: string) =>
      nextPatch(app({}, { operationState }), step({}, pushed), {
        ...REFRESHED,
        previousSync,
      });
    expect(await move()).toEqual({ status: 'Succeeded', revisions: [OURS] });
    expect(await move(finishedAt)).toMatchObject(syncs({ revision: OURS }));
  });
});

describe('the health check', () => {
  const healthCheckOf = (
    application: Application,
    revisions: string[],
    context: SyncContext,
  ) => buildHealthChecks([{ application, revisions }], context)[0];

  it('blocks, is bound to the synced revision, and differs by cluster', () => {
    const check = healthCheckOf(app(), [LATER], step({}, pushed));
    expect(check).toMatchObject({
      blocking: true,
      with: { name: 'shop', promoted: { revisions: [LATER] } },
    });
    expect(healthCheckOf(app(), [], step({ cluster: 'us' })).type).not.toBe(
      check.type,
    );
  });

  it('stores no secret', () => {
    const context = step(
      { sources: [{ parameters: { tag: '2', token: 'hidden' } }] },
      { withoutSecrets: (text: string) => text.replace('hidden', '***') },
    );
    expect(healthCheckOf(app(), [OLD], context).with?.promoted).toEqual({
      revisions: [],
      sources: [{ parameters: { tag: '2' } }],
      reportAs: 'tag=2',
    });
  });
});

describe('a pinned Application', () => {
  const next = (pinned: object, config = {}) =>
    nextPatch(
      app({ source: { ...source, ...pinned } }, at(OLD)),
      step(config, {
        ...pushed,
        alias: 'sync',
        stage: { promotion: { steps: [{ id: 'sync', uses: 'argocd-sync' }] } },
        freight: [
          { artifacts: [{ kind: 'image', repository: 'shop', tag: '2.0.0' }] },
        ],
        commitsIn: async ({ commit }: { commit: string }) =>
          commit === LATER ? [OURS] : [],
      }),
      EXHAUSTED,
    );

  it.each([OLD, 'v1.2.0'])('waits, and names the pin %s', async pin => {
    expect(await next({ targetRevision: pin })).toEqual({
      status: 'Running',
      message: `shop is pinned to ${pin}, so Argo CD cannot sync the promoted commit ${OURS}. Set its targetRevision to main.`,
      attempt: EXHAUSTED,
    });
  });

  it.each([
    ['is pinned to the version', { targetRevision: 'v2.0.0' }, {}],
    ['is pinned to a later commit', { targetRevision: LATER }, {}],
    ['follows a range of tags', { targetRevision: '1.*' }, {}],
    [
      'sets the image',
      { targetRevision: OLD, kustomize: { images: ['shop:2.0.0'] } },
      {},
    ],
    ['is exempt from the check', { targetRevision: OLD }, { revision: false }],
  ])('is synced if it %s', async (_, pinned, config) => {
    expect(await next(pinned, config)).toMatchObject(syncs({}));
  });
});

describe("Argo CD's reason", () => {
  const rejected = (dump: string) =>
    `one or more objects failed to apply, reason: error when patching "/dev/shm/41436": Job.batch "migrate" is invalid: spec.template: Invalid value: ${dump}: field is immutable`;
  const GO = `core.PodTemplateSpec{${'Meta:v1.ObjectMeta{Name:""}, '.repeat(
    99,
  )}}`;
  const JSON_DUMP = JSON.stringify({ env: Array(99).fill({ name: 'A' }) });
  const reason =
    'Job.batch "migrate" is invalid: spec.template: Invalid value: {…}: field is immutable';
  const after = (phase: string, message: string) =>
    app({}, { operationState: { phase, message, operation: own } });
  const next = (application: Application) =>
    nextPatch(application, step(), REFRESHED);

  it.each([
    ['Go syntax', GO],
    ['JSON', JSON_DUMP],
  ])('comes first, without a dump in %s', async (_, dump) => {
    const application = after('Failed', rejected(dump));
    expect(await next(application)).toEqual({
      status: 'Failed',
      message: `The sync of shop failed: ${reason}`,
    });
    expect(argoCdState(argoCdFacts(application)).description).toBe(
      `failed to sync: ${reason}. It has not been reconciled by Argo CD yet.`,
    );
  });

  it('comes first while Argo CD retries', async () => {
    const retry = '. Retrying attempt #2 at 3:04PM.';
    expect(
      await next({ ...after('Running', rejected(GO) + retry), operation: own }),
    ).toMatchObject({
      status: 'Running',
      message: `The sync of shop failed: ${reason}${retry}`,
    });
  });

  it('keeps both ends of a long text', async () => {
    expect(
      await next(after('Failed', `start ${'x'.repeat(2000)} end`)),
    ).toMatchObject({
      message: expect.stringMatching(/failed: start x{1,400}…x{1,400} end$/),
    });
  });

  it('follows the fact that nothing was synced if the manifests do not build', async () => {
    const message =
      'ComparisonError: Failed to load target state: failed to generate manifest for source 1 of 1: rpc error: code = Unknown desc = `kustomize build` failed';
    expect(await next(after('Error', message))).toEqual({
      status: 'Failed',
      message:
        'shop was not synced: ComparisonError: Failed to load target state: `kustomize build` failed',
      isUntouched: true,
    });
  });
});

describe('an outage', () => {
  const message = 'ComparisonError: rpc error: code = Unavailable';
  const waits = {
    status: 'Running',
    message: expect.stringContaining(message),
  };
  const due = { ...EXHAUSTED, pendingSince: 0 };
  const ended = (operation: object, resources: object[] = []) =>
    app(
      {},
      {
        operationState: {
          phase: 'Error',
          finishedAt: '2026-01-10T12:00:00Z',
          message,
          operation,
          syncResult: { revision: OURS, resources },
        },
      },
    );

  it.each([
    ['', 'normal'],
    [' (cached)', 'hard'],
  ])('repeats the comparison%s after a delay', async (suffix, type) => {
    const application = app(PRUNING, {
      sync: { status: 'Unknown' },
      conditions: [{ type: 'ComparisonError', message: message + suffix }],
    });
    const first = await nextPatch(application, step(), EXHAUSTED);
    expect(first).toMatchObject(waits);
    expect(first).not.toHaveProperty('patch');
    expect(await nextPatch(application, step(), due)).toMatchObject({
      ...waits,
      patch: { metadata: { annotations: { [REFRESH]: type } } },
    });
  });

  it('repeats its own or an automated sync', async () => {
    const context = step({}, pushed);
    expect(await nextPatch(ended(own), context, REFRESHED)).toMatchObject(
      waits,
    );
    for (const operation of [own, {}]) {
      expect(await nextPatch(ended(operation), context, due)).toMatchObject(
        syncs({ revision: OURS }),
      );
    }
  });

  it('does not repeat a hook that failed with such a message', async () => {
    const hook = { hookType: 'PreSync', hookPhase: 'Failed', status: 'Synced' };
    expect(await nextPatch(ended(own, [hook]), step(), due)).toEqual(
      fails(message),
    );
  });
});

describe('a sync that the step did not start', () => {
  const history = ['0'.repeat(40), OLD, OURS, LATER];
  const commitsIn: SyncContext['commitsIn'] = async ({ commit, among }) =>
    among.filter(item => history.indexOf(item) <= history.indexOf(commit));
  const syncing = (sync: object, last: string) => ({
    ...app(
      {},
      { operationState: { phase: 'Running' }, history: [{ revision: last }] },
    ),
    operation: { sync },
  });
  const terminated = { status: { operationState: { phase: 'Terminating' } } };

  it.each([
    ['the promoted commit', { revision: OURS }, OLD, true],
    ['a later commit that brings it', { revision: LATER }, OLD, true],
    ['a later commit on top of it', { revision: LATER }, OURS, false],
    ['an earlier commit', { revision: OLD }, history[0], false],
    ['a dry run', { revision: OURS, dryRun: true }, OLD, false],
  ])('of %s is stopped by an abort', async (_, sync, last, expected) => {
    const context = step({}, { ...pushed, commitsIn });
    expect(await isSyncingPromoted(syncing(sync, last), context)).toBe(
      expected,
    );
  });

  it.each([
    ['the replaced commit', OLD, terminated],
    ['an earlier commit', history[0], undefined],
    ['the rollback itself', OURS, undefined],
  ])('of %s is handled by a rollback', async (_, revision, patch) => {
    const context = step({}, { ...pushed, commitsIn });
    context.replacedRevisions = async () => [
      { ...pushed.left[0], revision: OLD },
    ];
    const progress = await nextPatch(
      syncing({ revision }, history[0]),
      context,
      undefined,
    );
    assert(progress.status === 'Running');
    expect(progress.patch).toEqual(patch);
  });

  it.each([
    ['Running', undefined],
    ['Succeeded', terminated],
  ])(
    'with a hook that is %s is handled by a rollback',
    async (hookPhase, patch) => {
      const context = step({ sources: [{ targetRevision: '1.0.0' }] });
      context.replacedRevisions = async () => [{ revision: 'main' }];
      const application = syncing({ source }, OLD);
      const resources = [{ hookType: 'PreSync', hookPhase }];
      application.status!.operationState!.syncResult = { source, resources };
      const progress = await nextPatch(application, context, undefined);
      assert(progress.status === 'Running');
      expect(progress.patch).toEqual(patch);
    },
  );

  it('is recorded as failed if it has not started, so that automation does not repeat it', () => {
    const operation = { sync: { revision: OURS } };
    expect(
      toPatch({ ...app(PRUNING), operation }, { kind: 'terminate' }),
    ).toMatchObject({
      operation: null,
      status: {
        operationState: {
          phase: 'Failed',
          syncResult: { revision: OURS, source },
        },
      },
    });
  });

  it('of a replaced update is stopped by a rollback', async () => {
    const context = step({ sources: [{ targetRevision: '1.0.0' }] });
    context.replacedRevisions = async () => [{ revision: 'main' }];
    expect(
      await nextPatch(syncing({ source }, OLD), context, undefined),
    ).toMatchObject({ patch: terminated });
  });
});

it('fails if an ApplicationSet has reset an update', async () => {
  const application = app(
    {},
    { operationState: { phase: 'Succeeded', operation: own } },
  );
  application.metadata.ownerReferences = [
    { kind: 'ApplicationSet', name: 'shops' },
  ];
  const context = step({ sources: [{ targetRevision: '2.0.0' }] });
  expect(await nextPatch(application, context, undefined)).toEqual(
    fails('ApplicationSet shops has reset'),
  );
});

import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StageRun,
  TargetState,
} from '@promotions/backstage-plugin-promotions-common';
import { hasReachedEnvironment } from './reachedEnvironment';

const run = { stage: 'qa', freight: 'f1', environment: 'staging' } as StageRun;

const reported = (
  sender?: string,
  target = 'eu',
): Partial<PipelineSnapshot> => {
  const at = minutesAgo(1);
  const state: TargetState = {
    stage: 'qa',
    target,
    revision: '1.0.0',
    freight: 'f1',
    phase: 'Succeeded',
    drift: false,
    at,
    receivedAt: at,
    sender,
  };
  return { targets: [state] };
};

const wrote = (environment = 'staging') => ({
  promotions: [
    aPromotion('qa', 'f1', 'Succeeded', {
      environment,
      wroteToEnvironment: true,
    }),
  ],
});

describe('freight has reached an environment', () => {
  it.each<[string, string[], Partial<PipelineSnapshot>, boolean]>([
    ['by a write to its resources', [], wrote(), true],
    ['not by a write to another environment', [], wrote('dev'), false],
    ['by a report for its target', [], reported('ci'), true],
    ['not by a report for another target', [], reported('ci', 'lab'), false],
    ['not because nothing changed', [], reported(undefined), false],
    ['by a report from its sender', ['argo*'], reported('argocd', 'lab'), true],
    ['not by a report from another sender', ['argo*'], reported('ci'), false],
    ['not by a write, if it has senders', ['argo*'], wrote(), false],
  ])('%s', (_, senders, facts, expected) => {
    const environmentReporters = { staging: { senders, targets: ['eu'] } };
    const snapshot = aSnapshot([], { ...facts, environmentReporters });
    expect(hasReachedEnvironment(snapshot, run)).toBe(expected);
  });
});

describe('a write reaches an environment only if it names the version', () => {
  const inGit = (value: string) => ({
    desiredStates: [
      {
        stage: 'qa',
        repository: 'shop',
        branch: 'main',
        freight: ['f1'],
        fields: [{ path: 'qa.yaml', key: ['tag'], value }],
      },
    ],
  });
  const VERSION = { json: '${{ freight.version }}' };

  it.each<[string, string, object, Partial<PipelineSnapshot>, boolean]>([
    ['in a version field', 'git-push', {}, inGit('acme/app:1.0.0'), true],
    ['not in a note', 'git-push', {}, inGit('Promoted'), false],
    ['in a report', 'git-push', {}, reported('ci'), true],
    ['in a request', 'http', VERSION, {}, true],
    ['not in any request', 'http', {}, {}, false],
  ])('%s', (_, uses, config, facts, expected) => {
    const qa = aStage('qa');
    qa.promotion.steps = [
      {
        id: 'write',
        uses,
        with: { ...config },
        continueOnError: false,
        retry: {},
      },
    ];
    const artifacts = [
      { kind: 'generic' as const, name: 'app', version: '1.0.0' },
    ];
    const snapshot = aSnapshot([qa], {
      ...wrote(),
      ...facts,
      freight: [someFreight('f1', { artifacts })],
      environmentReporters: { staging: { senders: [], targets: [] } },
    });
    expect(hasReachedEnvironment(snapshot, run)).toBe(expected);
  });

  it('not in a passive step beside any request', () => {
    const qa = aStage('qa');
    qa.promotion.steps = ['http', 'announce'].map(uses => ({
      id: uses,
      uses,
      with: {},
      continueOnError: false,
      retry: {},
    }));
    const snapshot = aSnapshot([qa], {
      ...wrote(),
      environmentReporters: { staging: { senders: [], targets: [] } },
    });
    expect(hasReachedEnvironment(snapshot, run)).toBe(true);
    expect(
      hasReachedEnvironment({ ...snapshot, passiveSteps: ['announce'] }, run),
    ).toBe(false);
  });

  it.each([
    [{ fromFreight: true }, true],
    [{ branch: 'main' }, false],
  ])('by copying from a clone with %j: %s', (config, expected) => {
    const qa = aStage('qa');
    qa.promotion.steps = ['git-clone', 'git-push'].map(uses => ({
      id: uses,
      uses,
      with: config,
      continueOnError: false,
      retry: {},
    }));
    const artifacts = [
      {
        kind: 'commit' as const,
        name: 'app',
        repository: 'app',
        commit: 'c'.repeat(40),
      },
    ];
    const snapshot = aSnapshot([qa], {
      ...wrote(),
      freight: [someFreight('f1', { artifacts })],
      environmentReporters: { staging: { senders: [], targets: [] } },
    });
    expect(hasReachedEnvironment(snapshot, run)).toBe(expected);
  });
});

describe('an external stage reaches an environment', () => {
  const OWNED = 'argocd:arn:aws:eks:cluster/main/argocd/shop-qa';
  const OTHER = 'argocd:arn:aws:eks:cluster/main/argocd/shop-lab';
  const place = { repository: 'shop', branch: 'main' };
  const environmentReporters = {
    staging: {
      senders: [],
      targets: ['eu'],
      clusters: [{ cluster: '*/main', names: ['*-qa'] }],
      files: [{ ...place, path: 'qa.yaml' }],
    },
  };
  const artifacts = [
    { kind: 'generic' as const, name: 'app', version: '1.0.0' },
  ];
  const freight = [{ ...someFreight('f1'), artifacts }];
  const inGit = (path: string, value: string, revision = 'a'.repeat(40)) => ({
    targets: reported(OTHER).targets!.map(it => ({ ...it, revision })),
    desiredStates: [
      {
        ...place,
        stage: 'qa',
        freight: [],
        fields: [{ path, key: ['tag'], value }],
      },
    ],
  });

  it.each<[string, Partial<PipelineSnapshot>, boolean]>([
    ['by a report from its object', reported(OWNED, 'lab'), true],
    [
      'not by another object under the name of its target',
      reported(OTHER),
      false,
    ],
    [
      'not by another sender under the name of its target',
      reported('ci'),
      false,
    ],
    ['not by an earlier promotion', { ...reported(OTHER), ...wrote() }, false],
    [
      'by a commit, if its file has the version',
      inGit('qa.yaml', '1.0.0'),
      true,
    ],
    ['not by a commit that the branch lacks', inGit('qa.yaml', '0.9.0'), false],
    ['not by another file', inGit('lab.yaml', '1.0.0'), false],
    [
      'not by its file, without a commit',
      inGit('qa.yaml', '1.0.0', '1.0.0'),
      false,
    ],
  ])('%s', (_, facts, expected) => {
    const qa = { ...aStage('qa'), external: { steps: [] } };
    qa.promotion.steps = [];
    const snapshot = aSnapshot([qa], {
      ...facts,
      freight,
      environmentReporters,
    });
    expect(hasReachedEnvironment(snapshot, run)).toBe(expected);
  });

  it('not by a takeover before its verification ends', () => {
    const stay = {
      stage: 'qa',
      origin: 'app',
      freight: 'f1',
      since: minutesAgo(1),
    };
    const snapshot = aSnapshot([], {
      ...reported(OTHER),
      current: [{ ...stay, external: {} }],
      environmentReporters,
    });
    expect(hasReachedEnvironment(snapshot, run)).toBe(false);
  });
});

import {
  argoCdDeployment,
  argoCdFacts,
  ArgoCdFacts,
  argoCdState,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { parse } from 'yaml';
import { goTemplate } from './lib/goTemplate';
import { readPage } from './lib/pages';

const [A, B] = ['a', 'b'].map(digit => digit.repeat(40));
const time = (seconds: number) =>
  `2026-01-10T12:00:${String(seconds).padStart(2, '0')}Z`;
const IMAGE = 'image:example.com/shop';
const images = (...tags: string[]) =>
  tags.map(tag => `example.com/shop:${tag}`);

const template: string = parse(
  readPage('docs/reference/controller-notifications.md')
    .blocks.map(({ text }) => text)
    .filter(text => text.includes('name: argocd-notifications-cm'))
    .map(text => parse(text).data['template.promotions'])[0],
).webhook.promotions.body;

interface State {
  phase?: string;
  sync?: string;
  health?: string;
  request?: object;
  result?: object;
  status?: object;
  spec?: object;
  from?: string;
}

/** An Application one second after a sync of commit B. */
function application(state: State) {
  const { phase = 'Succeeded', sync = 'Synced', health = 'Healthy' } = state;
  return {
    metadata: { name: 'shop', namespace: 'argocd' },
    spec: state.spec ?? {},
    status: {
      sync: { status: sync, revision: B },
      health: { status: health },
      reconciledAt: time(1),
      operationState: {
        phase,
        finishedAt: time(0),
        operation: { sync: state.request ?? {} },
        syncResult: { revision: B, ...state.result },
      },
      ...state.status,
    },
  };
}

function summary(facts: ArgoCdFacts, from?: string) {
  const state = argoCdState(facts);
  const { phase, revisions, suspects } =
    argoCdDeployment(state, from).deployment ?? {};
  return [
    state.status,
    phase,
    suspects?.map(suspect => `${suspect}?`) ?? revisions,
  ]
    .join(' ')
    .replace(/([ab])\1{39}/g, '$1')
    .trim();
}

const sync = 'OutOfSync';
const hook = (hookType: string) => ({
  resources: [{ hookType, hookPhase: 'Failed', images: images('2') }],
});
const condition = (type: string, message: string) => ({
  conditions: [{ type, message }],
});
const hydrator = (sourceHydrator: object) => ({
  spec: { sourceHydrator: { drySource: {} } },
  status: { sourceHydrator },
});
const reverted = { sync: { status: 'Synced', revision: A } };

// The notification template is rendered by a simulation of Go templates.
it.each<[string, State, string]>([
  ['is healthy', {}, 'True Succeeded b'],
  ['rolls out', { health: 'Progressing' }, 'Unknown Started b'],
  ['is paused', { health: 'Suspended' }, 'Unknown Started b'],
  [
    'is degraded right after a sync',
    { health: 'Degraded' },
    'Unknown Started b',
  ],
  [
    'stays degraded',
    { health: 'Degraded', status: { reconciledAt: time(30) } },
    'False Failed b',
  ],
  ['has lost all resources', { health: 'Missing', sync }, 'False Failed b'],
  [
    'lacks the resources of a new commit',
    { health: 'Missing', sync, result: { revision: A } },
    'Unknown',
  ],
  ['stays OutOfSync after a sync', { sync }, 'True Succeeded b'],
  [
    'was synced in the second of its last comparison',
    { sync, status: { reconciledAt: time(0) } },
    'Unknown',
  ],
  ['had nothing to sync', { result: { revision: A } }, 'True Succeeded b'],
  ['is being synced or retried', { phase: 'Running' }, 'Unknown Started b'],
  ['is being terminated', { phase: 'Terminating' }, 'Unknown Started b'],
  ['failed to start a sync', { phase: 'Error', sync }, 'True Failed b'],
  [
    'has a failed PreSync hook',
    { phase: 'Failed', sync, result: hook('PreSync') },
    'True Failed b',
  ],
  [
    'failed its first sync',
    { phase: 'Failed', sync, health: 'Missing' },
    'Unknown Failed b',
  ],
  [
    'was reverted after a failed sync',
    { phase: 'Failed', status: reverted },
    'True Succeeded a',
  ],
  [
    'got a commit after a failed PostSync hook',
    { phase: 'Failed', status: reverted, result: hook('PostSync') },
    'True Failed b',
  ],
  ['had a dry run', { sync, request: { dryRun: true } }, 'True'],
  [
    'had a dry run of another revision',
    { status: reverted, request: { dryRun: true } },
    'True Succeeded a',
  ],
  ['was partially synced', { sync, request: { resources: [{}] } }, 'True'],
  [
    'was rolled back in Argo CD',
    { sync, result: { revision: A } },
    'True Succeeded a',
  ],
  [
    'cannot read its source',
    {
      sync: 'Unknown',
      status: condition('ComparisonError', 'Failed to load target state: EOF'),
    },
    'True Succeeded b',
  ],
  [
    'cannot reach its cluster',
    {
      sync: 'Unknown',
      health: 'Missing',
      status: condition('ComparisonError', 'Failed to load live state: EOF'),
    },
    'Unknown',
  ],
  [
    'would be wiped out by its automated sync',
    {
      sync,
      result: { revision: A },
      status: condition('SyncError', `Skipping sync attempt to [${B}]: wipe`),
    },
    'True Failed b',
  ],
  [
    'has a chart and values',
    { status: { sync: { status: 'Synced', revisions: ['1.0.0', B] } } },
    'True Succeeded b',
  ],
  [
    'has an OCI source',
    { status: { sync: { status: 'Synced', revision: 'sha256:1234567' } } },
    'True Succeeded sha256:1234567',
  ],
  [
    'is hydrated',
    hydrator({ lastSuccessfulOperation: { drySHA: A, hydratedSHA: B } }),
    'True Succeeded a',
  ],
  [
    'has not synced the last hydration',
    hydrator({ lastSuccessfulOperation: { drySHA: A, hydratedSHA: 'c' } }),
    'True Succeeded',
  ],
  [
    'failed to hydrate',
    hydrator({ currentOperation: { phase: 'Failed', drySHA: A } }),
    'True Failed a',
  ],
  [
    'has a finished pod with the old image',
    {
      from: IMAGE,
      status: { summary: { images: images('1', '2') } },
      result: { resources: [{ images: images('2') }, { kind: 'Service' }] },
    },
    'True Succeeded 2',
  ],
  [
    'failed before it replaced an image',
    {
      from: IMAGE,
      phase: 'Failed',
      sync,
      status: { summary: { images: images('1') } },
      result: hook('PreSync'),
    },
    'True Failed 2?,b?',
  ],
])(
  'an Application that %s has the same state from a watch and from a notification',
  (_, state, expected) => {
    const app = application(state);
    const sent = goTemplate(template, { app, context: {}, now: new Date() });

    expect(summary(argoCdFacts(app), state.from)).toBe(expected);
    expect(summary(JSON.parse(sent), state.from)).toBe(expected);
  },
);

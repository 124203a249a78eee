import { released } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/controllers';
import {
  applied,
  failed,
  fetched,
  SimulatedFlux,
} from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedFlux';
import {
  Cluster,
  Kind,
} from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { FLUX_KINDS } from '../../../plugins/promotions-backend-module-kubernetes/src/flux/objects';
import { findCondition, Manifest, REQUESTED_AT } from '../lib/Manifest';
import { applyPatch } from '@promotions/testkit/kubernetes';
import { readRecording } from '../lib/recording';
import { findDeployer, listChanges } from './queries';

/** Creates a simulated object in memory, and collects its states. */
async function simulate(kind: keyof typeof FLUX_KINDS) {
  const states: Manifest[] = [];
  const write = async (patch: object) =>
    states.push(applyPatch(states.at(-1), JSON.parse(JSON.stringify(patch))));
  const cluster = {
    create: (_: Kind, object: object) => write(object),
    patch: (_: Kind, _name: string, patch: object) => write(patch),
    get: async () => states.at(-1),
  } as unknown as Cluster;
  const object = await SimulatedFlux.create(cluster, kind, {
    metadata: { name: 'orders' },
  });
  return { object, states };
}

/** Describes the fields that the simulation writes. */
function summarize(object: Manifest): string {
  const { status, reason } = findCondition(object, 'Ready') ?? {};
  const { lastAttemptedRevision, lastAppliedRevision, artifact } =
    object.status ?? {};
  const { revision } = (artifact ?? {}) as { revision?: string };
  return [
    status,
    reason,
    lastAttemptedRevision,
    lastAppliedRevision,
    revision,
  ].join(' ');
}

/** Returns the simulated states from the first that the real ones do not pass through in order. */
function findUnrecorded(simulated: Manifest[], real: Manifest[]): string[] {
  const remaining = simulated.filter(it => it.status).map(summarize);
  for (const state of listChanges(real.map(summarize))) {
    remaining.splice(0, state === remaining[0] ? 1 : 0);
  }
  return remaining;
}

function read(name: string) {
  const { frames, commits } = readRecording(name);
  return {
    frames,
    real: frames.map(findDeployer),
    hashes: commits.map(it => it.hash),
  };
}

it.each(['slow-pods', 'invalid-manifest', 'helm-rollback'])(
  'Flux needed no request in %s',
  name => {
    expect(
      read(name).real.filter(it => it.metadata.annotations?.[REQUESTED_AT]),
    ).toEqual([]);
  },
);

it.each([
  ['slow-pods', 'HealthCheckFailed'],
  ['invalid-manifest', 'ReconciliationFailed'],
])('simulates the Kustomization of %s', async (name, reason) => {
  const { real, hashes } = read(name);
  const { object, states } = await simulate('Kustomization');
  await object.setStatus(applied(hashes[0]));
  await object.reconcile(applied(hashes[1]));
  await object.reconcile(failed(hashes[2], reason));
  await object.reconcile(applied(hashes.at(-1)!));
  expect(findUnrecorded(states, real)).toEqual([]);
});

it('simulates the upgrade of a HelmRelease', async () => {
  const { object, states } = await simulate('HelmRelease');
  await object.reconcile(released('1.1.0'));
  expect(findUnrecorded(states, read('new-chart').real)).toEqual([]);
});

it('simulates a GitRepository', async () => {
  const { frames, hashes } = read('slow-pods');
  const { object, states } = await simulate('GitRepository');
  for (const hash of hashes) {
    await object.setStatus(fetched(hash));
  }
  const real = frames.map(it => it.objects['GitRepository/flux-system']);
  expect(findUnrecorded(states, real)).toEqual([]);
});

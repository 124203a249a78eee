import { findCondition, Manifest, parseTag } from './Manifest';
import { Frame, Recording, REPOSITORY } from './recording';
import { Shop } from './Shop';

const OMITTED_FIELDS = [
  'managedFields',
  'finalizers',
  'inventory',
  'reportingInstance',
];

/** Returns what happened since the first version was ready, with the names of the recipe. */
export async function createRecording({
  name,
  site,
  recorder,
}: Shop): Promise<Recording> {
  const { remote, recipe, layout } = site;
  const log = await remote.served('rev-list', '--reverse', 'main');
  // The first commit has no manifests.
  const commits = await Promise.all(
    log
      .split('\n')
      .slice(1)
      .map(async hash => ({ hash, version: await site.readVersion(hash) })),
  );
  const frames = toFrames(recorder.listStates(name));
  const start = frames.findIndex(({ objects }) => {
    const deployer = objects[`${layout.deployer.kind}/${name}`];
    return (
      findCondition(deployer, 'Ready')?.status === 'True' &&
      !findCondition(deployer, 'Reconciling')
    );
  });
  const recording = {
    commits,
    frames: frames.slice(start),
    events: recorder.listEvents(name),
  };
  return JSON.parse(
    JSON.stringify(recording, (key, value) =>
      OMITTED_FIELDS.includes(key) ? undefined : value,
    )
      .replaceAll(remote.url, REPOSITORY)
      .replaceAll(/127\.0\.0\.1:\d+/g, 'example.com')
      .replaceAll(recipe.systemNamespace, 'flux-system')
      .replaceAll(name, 'orders'),
  );
}

function toFrames(states: Manifest[]): Frame[] {
  let frame: Frame = { objects: {} };
  return states.map(object => {
    const key = `${object.kind}/${object.metadata.name}`;
    if (key === 'Deployment/web') {
      frame = { ...frame, workload: summarizeDeployment(object) };
    } else if (object.kind !== 'Deployment') {
      frame = { ...frame, objects: { ...frame.objects, [key]: object } };
    }
    return frame;
  });
}

function summarizeDeployment({ metadata, spec, status = {} }: Manifest) {
  const template = spec!.template as {
    spec: { containers: [{ image: string }] };
  };
  const counts = [
    status.replicas,
    status.updatedReplicas,
    status.readyReplicas,
  ];
  return {
    version: parseTag(template.spec.containers[0].image),
    isReady:
      status.observedGeneration === metadata.generation &&
      counts.every(count => count === 1),
  };
}

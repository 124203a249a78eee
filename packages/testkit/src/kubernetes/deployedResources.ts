import { ApplicationOptions, DeployedApplication } from './deployedApplication';

const REPLICAS = 3;

interface Deployed {
  options: ApplicationOptions;
  application: DeployedApplication;
}

/** Lists each Deployment with its ReplicaSets, oldest first. Only the first can crash. */
function listDeployments({ options, application }: Deployed) {
  return application.status.resources.map((resource, index) => {
    const image = options.images[index];
    const previous = index === 0 && options.crashesOver;
    const replicas = options.isScaledToZero ? 0 : REPLICAS;
    const ready = { image, pods: replicas, isCrashing: false };
    const sets = previous
      ? [
          { ...ready, image: previous },
          { image, pods: 1, isCrashing: true },
        ]
      : [ready];
    return {
      ...resource,
      image,
      replicas,
      sets: sets.map(set => ({
        ...set,
        name: `${resource.name}-${set.image.replace(/^.*:|\W/g, '')}`,
      })),
    };
  });
}

export function buildResourceTree(deployed: Deployed) {
  const nodes = listDeployments(deployed).flatMap(deployment => {
    const { group, version, kind, namespace, name, health } = deployment;
    const owner = { group, kind, namespace, name };
    return [
      { ...owner, version, health },
      ...deployment.sets.flatMap((set, n) => {
        const ref = { group, kind: 'ReplicaSet', namespace, name: set.name };
        const reason = set.isCrashing ? 'CrashLoopBackOff' : 'Running';
        const pods = Array.from({ length: set.pods }, (_, pod) => ({
          version,
          kind: 'Pod',
          namespace,
          name: `${set.name}-${pod}`,
          parentRefs: [ref],
          images: [set.image],
          health: { status: set.isCrashing ? 'Degraded' : 'Healthy' },
          info: [{ name: 'Status Reason', value: reason }],
        }));
        const info = [{ name: 'Revision', value: `Rev:${n + 1}` }];
        return [{ ...ref, version, parentRefs: [owner], info }, ...pods];
      }),
    ];
  });
  return nodes.length > 0 ? { nodes } : {};
}

export function buildManagedResources(deployed: Deployed) {
  const items = listDeployments(deployed).map(it => {
    const { group, kind, namespace, name } = it;
    const state = buildManifest(it.image, it.replicas);
    return {
      group,
      kind,
      namespace,
      name,
      liveState: state,
      targetState: state,
    };
  });
  return { items };
}

/** @returns undefined unless it is one of the Application's ReplicaSets */
export function buildReplicaSet(deployed: Deployed, name: string | null) {
  const set = listDeployments(deployed)
    .flatMap(({ sets }) => sets)
    .find(it => it.name === name);
  return set && { manifest: buildManifest(set.image, set.pods) };
}

function buildManifest(image: string, replicas: number): string {
  const template = { spec: { containers: [{ image }] } };
  return JSON.stringify({ spec: { replicas, template } });
}

import { Manifest } from '../lib/Manifest';
import { Frame, Recording } from '../lib/recording';

/** Returns the object that deploys prod. */
export function findDeployer({ objects }: Frame): Manifest {
  return objects['HelmRelease/orders'] ?? objects['Kustomization/orders'];
}

/** Returns the keys that name that object in a step or condition. */
export function locateDeployer({ frames }: Recording) {
  const { kind, metadata } = findDeployer(frames[0]);
  return {
    cluster: 'main',
    kind,
    namespace: metadata.namespace,
    name: metadata.name,
  };
}

/** Returns the version in a revision, which is a commit or a tag. */
export function findVersion({ commits }: Recording, revision: string): string {
  return (
    commits.find(({ hash }) => revision.includes(hash))?.version ??
    revision.split('@')[0]
  );
}

/** Collapses repeats, whose number depends on the timing of a recording. */
export function listChanges(values: string[]): string[] {
  return values.filter((value, index) => value !== values[index - 1]);
}

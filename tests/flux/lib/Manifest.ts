import {
  Kind,
  KubeCondition,
  KubeObject,
} from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';

/** An object in the cluster. Independent of the module's types for Flux, which are under test. */
export interface Manifest extends KubeObject {
  apiVersion: string;
  kind: string;
  spec?: Record<string, unknown>;
  status?: { conditions?: KubeCondition[]; [field: string]: unknown };
  [field: string]: unknown;
}

export const REQUESTED_AT = 'reconcile.fluxcd.io/requestedAt';

export function toResourceType({ apiVersion, kind }: Manifest): Kind {
  return { apiVersion, plural: `${kind.toLowerCase().replace(/y$/, 'ie')}s` };
}

/** Replaces keys of the spec. `undefined` removes a key. */
export function withSpec(object: Manifest, spec: object = {}): Manifest {
  return { ...object, spec: { ...object.spec, ...spec } };
}

export function findCondition(object: Manifest | undefined, type: string) {
  return object?.status?.conditions?.find(it => it.type === type);
}

/** Returns the tag of an image reference, or of a `tag@digest` value. */
export function parseTag(image: string): string {
  return image.split('@')[0].split(':').at(-1)!;
}

export function createDeployment(name: string, image: string): Manifest {
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name, image }] },
      },
    },
  };
}

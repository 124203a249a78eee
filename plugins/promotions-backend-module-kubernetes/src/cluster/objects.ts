import { z } from 'zod';

/** A kind of object, as addresses name it. */
export interface Kind {
  apiVersion: string;
  plural: string;
}

export interface KubeObject {
  apiVersion?: string;
  kind?: string;
  metadata: {
    name: string;
    namespace?: string;
    uid?: string;
    resourceVersion?: string;
    generation?: number;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    creationTimestamp?: string;
    deletionTimestamp?: string;
  };
}

export interface KubeCondition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
}

export interface WatchEvent<T> {
  type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';
  object: T;
}

export const objectName = z
  .string()
  .regex(
    /^[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?$/,
    'must be a name in Kubernetes, of up to 253 lower-case letters, digits, dots and dashes',
  );

/** By these keys, and `name`, a stage is found to belong to an environment. */
export const placeFields = {
  // Headers lose spaces at their ends, which would lead to another cluster than was granted.
  cluster: z
    .string()
    .regex(
      /^[!-~](?:[ -~]{0,253}[!-~])?$/,
      'must be the name of a cluster, in ASCII and without spaces around it',
    )
    .describe("Name of a cluster of Backstage's Kubernetes plugin."),
  namespace: z
    .string()
    .regex(
      /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/,
      'must be a namespace, of up to 63 lower-case letters, digits and dashes',
    )
    .describe('Namespace in the cluster.'),
};

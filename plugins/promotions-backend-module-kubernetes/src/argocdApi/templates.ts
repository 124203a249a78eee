import { Cache } from '@promotions/backstage-plugin-promotions-node/internal';
import { ResourceRef } from '../argocd/application';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { listImages, PodSpecOwner } from '../workloads/images';
import { ArgoCdClient } from './ArgoCdClient';

/** The fields of a workload's manifest that are read. */
export interface PodOwner {
  spec?: PodSpecOwner & {
    replicas?: number;
    updateStrategy?: { type?: string; rollingUpdate?: { partition?: number } };
  };
}

/** The name of a ReplicaSet contains the hash of its pods, so its images never change. */
export class ReplicaSetImages {
  readonly #images = new Cache<string[]>();

  async read(
    client: ArgoCdClient,
    application: ObjectName,
    { namespace, name }: ResourceRef,
  ): Promise<string[]> {
    const key = [keyOf(application), namespace, name].join('/');
    const ref = { group: 'apps', version: 'v1', kind: 'ReplicaSet' };
    const read = () =>
      client.getResource<PodOwner>(application, { ...ref, namespace, name });
    const images = this.#images.get(key) ?? listImages((await read()).spec);
    this.#images.set(key, images);
    return images;
  }
}

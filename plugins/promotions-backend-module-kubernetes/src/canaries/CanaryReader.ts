import { Canary } from '@promotions/backstage-plugin-promotions-common/engine';
import { Cache } from '@promotions/backstage-plugin-promotions-node/engine';
import { ResourceRef } from '../argocd/application';
import { ArgoCdClient } from '../argocdApi/ArgoCdClient';
import { listImages, PodOwner } from '../argocdApi/WorkloadImages';
import { ObjectLocation } from '../watch/objects';
import { nameVersions, readProgress, Rollout } from './rollout';

export type RolloutRef = ResourceRef & {
  isOutOfSync: boolean;
  /** Matters if the Rollout takes its pods from a Deployment. */
  hasUnsyncedDeployment: boolean;
};

/** Reads the live Rollouts of Applications through Argo CD's API. */
export class CanaryReader {
  /** The name of a ReplicaSet contains the hash of its pods, so its images never change. */
  readonly #images = new Cache<string[]>();

  /** The canary is absent if the Rollout has finished. */
  async read(
    client: ArgoCdClient,
    place: ObjectLocation,
    ref: RolloutRef,
  ): Promise<{ rollout: Rollout; canary?: Canary }> {
    const { cluster, namespace, name: application } = place;
    const rollout = await client.getResource<Rollout>(place, ref);
    const progress = readProgress(rollout);
    if (!progress) {
      return { rollout };
    }
    const { currentPodHash, stableRS } = rollout.status!;
    // A Rollout that refers to a Deployment has no template of its own.
    const [images, stableImages] = await Promise.all(
      [currentPodHash, stableRS].map(hash =>
        this.#readImages(client, place, {
          ...ref,
          name: `${ref.name}-${hash}`,
        }),
      ),
    );
    const isOutOfSync =
      ref.isOutOfSync ||
      (rollout.spec.workloadRef && ref.hasUnsyncedDeployment);
    const canary = {
      cluster,
      namespace,
      application,
      ...progress,
      images,
      ...nameVersions(images, stableImages),
      ...(isOutOfSync && { isOutOfSync: true }),
    };
    return { rollout, canary };
  }

  async #readImages(
    client: ArgoCdClient,
    place: ObjectLocation,
    { namespace, name }: ResourceRef,
  ): Promise<string[]> {
    const key = [place.cluster, place.name, namespace, name].join('/');
    const ref = { group: 'apps', version: 'v1', kind: 'ReplicaSet' };
    const images =
      this.#images.get(key) ??
      listImages(
        (await client.getResource<PodOwner>(place, { ...ref, namespace, name }))
          .spec,
      );
    this.#images.set(key, images);
    return images;
  }
}

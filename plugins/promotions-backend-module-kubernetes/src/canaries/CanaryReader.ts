import { Canary } from '@promotions/backstage-plugin-promotions-common/internal';
import { ResourceRef } from '../argocd/application';
import { ArgoCdClient } from '../argocdApi/ArgoCdClient';
import { ObjectLocation } from '../watch/objects';
import { ReplicaSetImages } from '../argocdApi/templates';
import { nameVersions, readProgress, Rollout } from './rollout';

export type RolloutRef = ResourceRef & {
  isOutOfSync: boolean;
  /** Matters if the Rollout takes its pods from a Deployment. */
  hasUnsyncedDeployment: boolean;
};

/** Reads the live Rollouts of Applications through Argo CD's API. */
export class CanaryReader {
  constructor(private readonly replicaSets: ReplicaSetImages) {}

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
        this.replicaSets.read(client, place, {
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
}

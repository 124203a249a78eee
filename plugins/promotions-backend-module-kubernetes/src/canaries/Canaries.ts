import {
  Canary,
  CanaryAction,
  canaryPosition,
  describeCanary,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Cache,
  CanaryActionContext,
  CanaryActions,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { ApplicationState } from '../argocd/state';
import { describeMissingToken } from '../argocdApi/ApiApplications';
import { ArgoCdClient } from '../argocdApi/ArgoCdClient';
import { ArgoCdInstance } from '../argocdApi/ArgoCdInstance';
import { authorize } from '../cluster/Clusters';
import { keyOf } from '../watch/ObjectIndex';
import { assertOwnedByStage, ObjectLocation } from '../watch/objects';
import { CanaryReader } from './CanaryReader';
import { listRollouts } from './state';
import { withCanaries } from './withCanaries';

/** After this time, a probe reports only what the Application shows. */
const MAX_READ_MS = 5_000;

const MAX_STALE_MS = 5 * 60_000;

/** The names of Argo CD's resource actions. */
const ACTIONS: Record<CanaryAction, string> = {
  continue: 'resume',
  retry: 'retry',
  finish: 'promote-full',
};

/** Reads Argo Rollouts and runs their actions, in the clusters that have an Argo CD instance. */
export class Canaries implements CanaryActions {
  /**
   * The last successful reads, used if a read fails. The Application alone does
   * not show whether a pause has a duration.
   */
  readonly #lastReads = new Cache<Canary[]>({ ttlMs: MAX_STALE_MS });

  constructor(private readonly instances: ArgoCdInstance[] = []) {}

  /** The address of the web interface of a cluster's Argo CD. */
  findUrl(cluster: string): string | undefined {
    return this.#findInstance(cluster)?.url;
  }

  /** Adds the unfinished Rollouts to an Application that the caller may read. */
  async addTo(
    state: ApplicationState,
    config: ObjectLocation & { isRestricted?: boolean },
  ): Promise<ApplicationState> {
    if (!state.rollouts) {
      return state;
    }
    const { cluster, namespace, name: application, isRestricted } = config;
    const syncedRevisions = state.deployment?.sources.map(it => it.revision);
    const { phase, isIncomplete } = state.deployment ?? {};
    const isSyncing =
      state.reason === 'Syncing' || (phase === 'Started' && isIncomplete);
    const canaries = await this.#read(state.rollouts, config);
    return withCanaries(
      state,
      canaries.map(it => ({
        ...it,
        cluster,
        namespace,
        application,
        syncedRevisions,
        ...(isSyncing && { isSyncing }),
        // The message of an analysis can quote its parameters.
        ...(isRestricted && { message: undefined }),
      })),
    );
  }

  async runCanaryAction(context: CanaryActionContext): Promise<void> {
    const { canary: seen, action, signal } = context;
    const { cluster, namespace, application: name } = seen;
    const place = { cluster, namespace, name };
    const beforeEffect = await authorize(context, place);
    const instance = this.#findInstance(cluster);
    if (!instance?.writer) {
      throw new TerminalError(describeMissingToken(instance?.name ?? cluster));
    }
    const client = new ArgoCdClient(instance.writer, signal);
    const application = await client.get(place);
    const refs = application ? listRollouts(application) : [];
    const ref = refs.find(it => it.name === seen.name);
    if (!application || !ref) {
      throw new TerminalError(
        `Argo CD ${instance.name} does not show Rollout ${seen.name} of ${name}. Check that it exists, and that the account may get the Application.`,
      );
    }
    assertOwnedByStage('Application', application, context);
    const { rollout, canary } = await createReader(instance).read(
      client,
      place,
      ref,
    );
    if (!canary || !isUnchanged(canary, seen, action)) {
      throw new TerminalError(
        canary
          ? `The Rollout has changed in the meantime. ${describeCanary(canary)}`
          : 'The Rollout has finished in the meantime.',
      );
    }
    await beforeEffect();
    await client.runAction(place, ref, ACTIONS[action]);
    // A full promotion does not end a pause that a user has set.
    if (action === 'finish' && rollout.spec.paused) {
      await client.runAction(place, ref, ACTIONS.continue);
    }
  }

  async #read(
    { refs, since, inferred }: NonNullable<ApplicationState['rollouts']>,
    place: ObjectLocation,
  ) {
    const instance = this.#findInstance(place.cluster);
    if (!instance) {
      return inferred;
    }
    const key = JSON.stringify([place.cluster, keyOf(place), since, refs]);
    const signal = AbortSignal.timeout(MAX_READ_MS);
    const client = new ArgoCdClient(instance.reader, signal);
    try {
      const all = await Promise.all(
        refs.map(ref => createReader(instance).read(client, place, ref)),
      );
      const canaries = all
        .flatMap(({ canary }) => canary ?? [])
        // The Rollout does not say when an analysis began.
        .map(it => (it.state === 'analyzing' ? { ...it, since } : it))
        .map(it => (instance.writer ? it : { ...it, isReadOnly: true }));
      this.#lastReads.set(key, canaries);
      return canaries;
    } catch (error) {
      const cause = signal.aborted
        ? `Argo CD ${instance.name} did not respond in time.`
        : (error as Error).message;
      const message = `Cannot read its Rollouts: ${cause}`;
      return (
        this.#lastReads.get(key) ?? inferred.map(it => ({ ...it, message }))
      );
    }
  }

  #findInstance(cluster: string) {
    return this.instances.find(it => it.cluster === cluster);
  }
}

function createReader({ cache }: ArgoCdInstance): CanaryReader {
  return new CanaryReader(cache.workloads.replicaSets);
}

/**
 * Whether the Rollout is still in the state that the action was requested for. `finish`,
 * which completes a rollback, is allowed at any canary step of the same revision.
 */
function isUnchanged(canary: Canary, seen: Canary, action: CanaryAction) {
  return (
    `${canary.images}` === `${seen.images}` &&
    (seen.isOutOfSync || !canary.isOutOfSync) &&
    (action === 'finish'
      ? canary.revision === seen.revision && canary.state !== 'progressing'
      : canaryPosition(canary) === canaryPosition(seen))
  );
}

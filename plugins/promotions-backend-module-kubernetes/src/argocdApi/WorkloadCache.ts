import { LoggerService } from '@backstage/backend-plugin-api';
import { isRolling } from '@promotions/backstage-plugin-promotions-common/internal';
import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { WorkloadList } from '../argocd/workloads';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { Reading, RereadCache } from '../watch/RereadCache';
import { SeenWorkload } from '../workloads/pods';
import { ArgoCdClient } from './ArgoCdClient';
import { readWorkloads } from './readWorkloads';
import { ReplicaSetImages } from './templates';

/** Reads and caches the workloads of one instance's Applications. */
export class WorkloadCache {
  readonly replicaSets = new ReplicaSetImages();
  readonly reads = new RereadCache<SeenWorkload[]>();
  #hasWarned = false;

  constructor(
    private readonly client: ArgoCdClient,
    private readonly logger: LoggerService,
  ) {}

  /**
   * @param probe - set if the caller is a probe, which cannot wait long
   * @returns undefined if they cannot be read, or the Application has changed in the meantime
   */
  async get(
    { namespace, name }: ObjectName,
    list: WorkloadList,
    probe?: { watch?: WatchHandle },
  ): Promise<SeenWorkload[] | undefined> {
    const reading = this.#toReading({ namespace, name }, list);
    // Skip the request for a rolled-out Application only the first time that it is seen. After
    // a later rollout, the pods that it lists may be terminating, so they must be read.
    if (!this.reads.has(reading.id) && list.isRolledOut) {
      return list.items.map(it => ({
        kind: it.kind,
        name: it.name,
        images: it.syncedImages,
        state: 'rolledOut',
      }));
    }
    return probe
      ? this.reads.getForProbe(reading, probe.watch)
      : this.reads.get(reading);
  }

  #toReading(
    application: ObjectName,
    { key, items, health }: WorkloadList,
  ): Reading<SeenWorkload[]> {
    const { client, replicaSets } = this;
    const id = keyOf(application);
    return {
      id,
      key,
      read: () => readWorkloads({ client, replicaSets, application }, items),
      isUnfinished: all => health === 'Progressing' || all.some(isRolling),
      onError: error => {
        this.logger[this.#hasWarned ? 'debug' : 'warn'](
          `Cannot read the workloads of Application ${id}, so its pods are unknown. ${error}`,
        );
        this.#hasWarned = true;
      },
    };
  }
}

import {
  Clusters,
  Kind,
} from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import {
  findCondition,
  Manifest,
  REQUESTED_AT,
  toResourceType,
} from '../lib/Manifest';
import { applyPatch } from '@promotions/testkit/kubernetes';
import { Frame } from '../lib/recording';

/** Serves the objects of one frame at a time. Requests are acknowledged, and have no other effect. */
export class RecordedCluster {
  /** The annotations that the product has set, oldest first. */
  readonly requests: Array<{
    kind: string;
    frame: Frame;
    annotations: Record<string, string>;
  }> = [];

  constructor(public frame: Frame) {}

  get clusters(): Clusters {
    const client = {
      get: async (type: Kind, name: string) => this.#get(type, name),
      patch: async (type: Kind, name: string, { metadata }: Manifest) => {
        const { kind } = this.#get(type, name)!;
        this.requests.push({
          kind,
          frame: this.frame,
          annotations: metadata.annotations!,
        });
      },
    };
    return { connect: async () => client } as unknown as Clusters;
  }

  #get({ plural }: Kind, name: string): Manifest | undefined {
    const object = Object.values(this.frame.objects).find(
      it => toResourceType(it).plural === plural && it.metadata.name === name,
    );
    const { annotations } =
      this.requests.filter(({ kind }) => kind === object?.kind).at(-1) ?? {};
    if (!annotations) {
      return object;
    }
    // A chart that stalled on an old index answers only in a later frame.
    const isPending =
      object?.kind === 'HelmChart' && findCondition(object, 'Stalled');
    return applyPatch(object, {
      metadata: { annotations },
      status: {
        lastHandledReconcileAt: isPending ? null : annotations[REQUESTED_AT],
      },
    });
  }
}

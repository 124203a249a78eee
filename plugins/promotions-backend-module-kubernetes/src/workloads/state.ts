import { KubeObject } from '../cluster';
import { annotationOf } from '../watch/objects';
import { listImages, listInitImages } from './images';
import { WorkloadKind, WorkloadRef } from './kinds';
import {
  LabelSelector,
  Progress,
  readProgress,
  WorkloadObject,
} from './progress';

/** The part of a workload that is cached. Messages and environment variables stay in the cluster. */
export interface WorkloadState extends WorkloadRef {
  uid?: string;
  labels: Record<string, string>;
  /** Of its template. */
  images: string[];
  initImages?: string[];
  /** Absent for a CronJob. */
  progress?: Progress;
  /** Whether a CronJob starts no Jobs. */
  isSuspended?: boolean;
  podSelector?: string;
  /** The Deployment that has the template of a Rollout. */
  templateOwner?: string;
  generation?: number;
  /** The generation of that Deployment which the Rollout has observed. */
  templateGeneration?: number;
  /** Whether Flagger has created it as the serving copy of another Deployment. */
  isFlaggerPrimary?: boolean;
  /** The value of its annotation `promotions.entityRef`. */
  entityRef?: string;
  /** The annotation with which Argo CD marks its resources. */
  trackingId?: string;
  isDeleting?: boolean;
}

export function toWorkloadState(
  kind: WorkloadKind,
  object: KubeObject,
): WorkloadState {
  const workload = object as WorkloadObject;
  const { metadata, spec, status } = workload;
  const { namespace = '', name, uid, labels = {}, annotations } = metadata;
  return {
    kind,
    namespace,
    name,
    uid,
    labels,
    images: listImages(spec),
    initImages: listInitImages(spec),
    progress: readProgress(kind, workload),
    isSuspended: spec.suspend,
    podSelector: spec.selector && formatSelector(spec.selector),
    templateOwner:
      spec.workloadRef?.kind === 'Deployment'
        ? spec.workloadRef.name
        : undefined,
    generation: metadata.generation,
    templateGeneration:
      spec.workloadRef && Number(status?.workloadObservedGeneration ?? 0),
    isFlaggerPrimary: metadata.ownerReferences?.some(
      it => it.kind === 'Canary',
    ),
    entityRef: annotationOf(object, 'entityRef'),
    trackingId: annotations?.['argocd.argoproj.io/tracking-id'],
    isDeleting: metadata.deletionTimestamp !== undefined,
  };
}

/** Expressions are left out, because the caller also checks the owner of each match. */
function formatSelector({ matchLabels = {} }: LabelSelector): string {
  return Object.entries(matchLabels)
    .map(label => label.join('='))
    .join();
}

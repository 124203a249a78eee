import {
  argoCdFacts,
  listVersionedWorkloads,
} from '@promotions/backstage-plugin-promotions-node/engine';
import { Application, projectOf, ResourceRef } from '../argocd/application';
import { ApplicationState, applicationState } from '../argocd/state';
import { digest } from '../gitops/healthCheck';
import { annotationOf } from '../watch/objects';
import { ApplicationSummary } from './inventory';

/** The workloads whose manifests must be read to find their images. */
export interface ImageQuery {
  /** Changes if the images may have changed, but not with a periodic comparison. */
  key: string;
  workloads: ResourceRef[];
}

/** The cached part of an Application. Without `images` and `imageQuery`, no workload exists yet. */
export interface ApiState extends ApplicationState {
  imageQuery?: ImageQuery;
}

export function toApiState(application: Application): ApiState {
  const facts = argoCdFacts(application);
  const state = applicationState(application, facts);
  const { resources = [] } = application.status ?? {};
  const versioned = listVersionedWorkloads(facts);
  const workloads = resources.filter(
    it => !it.hook && versioned.some(other => isSame(it, other)),
  );
  if (workloads.length === 0) {
    const isCompared = facts.sync === 'Synced' || facts.sync === 'OutOfSync';
    // Other kinds, such as a Knative Service, can have images too.
    const images = (facts.results ?? [])
      .filter(it => !it.hookType && it.status === 'Synced')
      .flatMap(it => it.images ?? []);
    return { ...state, images: isCompared ? [...new Set(images)] : undefined };
  }
  const hasAllImages = workloads.every(it =>
    facts.results?.some(
      result =>
        isSame(it, result) &&
        result.status === 'Synced' &&
        result.images?.length,
    ),
  );
  const { givenImages = [], syncedImages } = state.deployment ?? {};
  // After an edit in the cluster, the sync result is outdated, so read the live manifests.
  const isAsSynced =
    workloads.every(it => it.status !== 'OutOfSync') &&
    givenImages.every(it => syncedImages?.includes(it));
  if (hasAllImages && isAsSynced && givenImages.length > 0) {
    return { ...state, images: givenImages };
  }
  const existing = workloads
    .filter(it => it.health?.status !== 'Missing')
    .map(({ group, version, kind, namespace, name }) => ({
      group,
      version,
      kind,
      namespace,
      name,
    }));
  const statuses = workloads.map(it => it.status);
  const key = digest(
    JSON.stringify([
      existing,
      statuses,
      facts.finishedAt,
      facts.health,
      facts.images,
    ]),
  );
  return existing.length > 0
    ? { ...state, imageQuery: { key, workloads: existing } }
    : state;
}

export function toSummary(application: Application): ApplicationSummary {
  const { namespace = '', name, labels = {} } = application.metadata;
  return {
    namespace,
    name,
    project: projectOf(application),
    labels,
    destination: application.spec?.destination ?? {},
    entityRef: annotationOf(application, 'entityRef'),
  };
}

function isSame(
  a: ResourceRef,
  b: { kind?: string | null; name?: string | null },
) {
  return a.kind === b.kind && a.name === b.name;
}

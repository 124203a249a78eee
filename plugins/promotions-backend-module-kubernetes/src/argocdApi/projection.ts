import {
  argoCdFacts,
  listVersionedWorkloads,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Application, projectOf } from '../argocd/application';
import { ApplicationState, applicationState } from '../argocd/state';
import { annotationOf } from '../watch/objects';
import { findGitSource } from './gitSource';
import { ApplicationSummary } from './inventory';

/** Adds the images of the workloads, unless their manifests must be read for that. */
export function toApiState(application: Application): ApplicationState {
  const facts = argoCdFacts(application);
  const state = applicationState(application, facts);
  if (listVersionedWorkloads(facts).length === 0) {
    const isCompared = facts.sync === 'Synced' || facts.sync === 'OutOfSync';
    // Other kinds, such as a Knative Service, can have images too.
    const images = (facts.results ?? [])
      .filter(it => !it.hookType && it.status === 'Synced')
      .flatMap(it => it.images ?? []);
    return { ...state, images: isCompared ? [...new Set(images)] : undefined };
  }
  const { givenImages = [], syncedImages } = state.deployment ?? {};
  // After an edit in the cluster, the sync result is outdated.
  const isAsSynced =
    state.workloadList?.items.every(
      it => !it.outOfSync && it.syncedImages.length > 0,
    ) && givenImages.every(it => syncedImages?.includes(it));
  return isAsSynced && givenImages.length > 0
    ? { ...state, images: givenImages }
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
    source: findGitSource(application),
  };
}

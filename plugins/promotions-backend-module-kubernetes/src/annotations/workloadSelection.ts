import {
  annotationOf,
  KUBERNETES_ANNOTATIONS as KEYS,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import { LabelRequirement, parseSelector } from '../watch/labelSelector';
import { WorkloadState } from '../workloads/state';
import { findOtherOwner } from './entitySelection';
import { Entity } from './MemberSource';
import { WORKLOAD_SETTINGS_KEY, WorkloadSettings } from './settings';

export interface Place {
  cluster: string;
  namespace: string;
}

/** The workloads that an entity's annotations select. */
export interface WorkloadSelection {
  selector: string;
  requirements: LabelRequirement[];
  /** Whether the entity's cluster and namespace annotations allow this location. */
  includes(place: Partial<Place>): boolean;
  /** Explains why the entity does not get a workload that its selector matches. */
  findRefusal(place: Place, workload?: WorkloadState): string | undefined;
}

/** @returns the selection, or why the annotations can select nothing */
export function readWorkloadSelection(
  entity: Entity,
  settings: WorkloadSettings,
): WorkloadSelection | string {
  const read = (key: string) => annotationOf(entity, key)?.trim() || undefined;
  const [id, custom] = [read(KEYS.id), read(KEYS.selector)];
  const selector = custom ?? (id ? `${KEYS.id}=${id}` : '');
  const requirements = parseSelector(selector);
  if (!settings.entities(entity)) {
    return `The filter in ${WORKLOAD_SETTINGS_KEY}.entities excludes it.`;
  }
  if (!requirements) {
    return custom
      ? `${KEYS.selector} is not a valid label selector. Write it like app=shop,tier!=test.`
      : `${KEYS.id} is not a valid label value. Use only letters, digits, dots, dashes and underscores.`;
  }
  return {
    selector,
    requirements,
    includes: ({ cluster, namespace }: Partial<Place>) =>
      (!cluster || isLocated(entity, cluster, settings)) &&
      (!namespace || namespace === (read(KEYS.namespace) ?? namespace)),
    findRefusal: (place, workload) =>
      isAllowedPlace(settings, place)
        ? findOtherOwner(entity, workload?.entityRef)
        : `Its namespace is not in ${WORKLOAD_SETTINGS_KEY}.namespaces.`,
  };
}

/** Follows the Kubernetes plugin's service locator, so that both tabs show the same clusters. */
function isLocated(
  entity: Entity,
  cluster: string,
  { locator }: WorkloadSettings,
): boolean {
  if (locator === 'catalogRelation') {
    const { metadata, relations = [] } = entity as {
      metadata: { namespace?: string };
      relations?: Array<{ type: string; targetRef: string }>;
    };
    const resource = `resource:${metadata.namespace ?? 'default'}/${cluster}`;
    return relations.some(
      it => it.type === 'dependsOn' && it.targetRef === resource,
    );
  }
  const named = annotationOf(entity, KEYS.cluster)?.trim();
  return locator === 'multiTenant' || !named || named === cluster;
}

export function isAllowedPlace(
  { clusters, namespaces }: WorkloadSettings,
  { cluster, namespace }: Place,
): boolean {
  return (
    clusters.some(pattern => matchesGlob(pattern, cluster)) &&
    namespaces.some(pattern => matchesGlob(pattern, namespace))
  );
}

import {
  annotationOf,
  ARGOCD_ANNOTATIONS as KEYS,
  formatList,
  formerRefsOf,
  refOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  ApplicationInventory,
  ApplicationSummary,
} from '../argocdApi/inventory';
import {
  LabelRequirement,
  matchesLabels,
  parseSelector,
} from '../watch/labelSelector';
import { AnnotationSettings, SETTINGS_KEY } from './settings';

/** Roadie's plugin uses this for an entity without the annotation. */
const DEFAULT_PROXY_URL = '/argocd/api';

/** The Applications that an entity's annotations select. */
export interface EntitySelection {
  /** Empty if the annotations can select nothing. */
  instances: ApplicationInventory[];
  name?: string;
  requirements?: LabelRequirement[];
  /** Mistakes in the annotations. */
  problems: string[];
  /** Whether the name or the selector matches. */
  matches(application: ApplicationSummary): boolean;
  /** Explains why the entity does not get an Application that it names. */
  findRefusal(application: ApplicationSummary): string | undefined;
}

/** @param allowed - the instances that the settings name */
export function readSelection(
  entity: Record<string, unknown>,
  settings: AnnotationSettings,
  allowed: ApplicationInventory[],
): EntitySelection {
  const read = (key: string) => annotationOf(entity, key)?.trim() || undefined;
  const [name, selector] = [read(KEYS.name), read(KEYS.selector)];
  const requirements = selector ? parseSelector(selector) : undefined;
  const obstacle = [
    !settings.entities(entity) &&
      `The filter in ${SETTINGS_KEY}.entities excludes it.`,
    !name &&
      !selector &&
      `A project alone selects no Application. Add ${KEYS.name} or ${KEYS.selector}.`,
    selector &&
      !requirements &&
      `${KEYS.selector} is not a valid label selector. Write it like app=shop,tier!=test.`,
  ].find(Boolean);

  return {
    ...(obstacle
      ? { instances: [], problems: [obstacle] }
      : chooseInstances(read(KEYS.instances), read(KEYS.proxyUrl), allowed)),
    name,
    requirements,
    matches: application =>
      application.name === name ||
      (requirements !== undefined &&
        matchesLabels(requirements, application.labels)),
    findRefusal(application) {
      const { project, entityRef } = application;
      if (!isAllowedProject(settings, application)) {
        return `Its project ${project} is not in ${SETTINGS_KEY}.projects.`;
      }
      for (const field of ['namespace', 'project'] as const) {
        const wanted = read(KEYS[field]);
        if (wanted && wanted !== application[field]) {
          return `Its ${field} is ${application[field]}, but ${KEYS[field]} is ${wanted}.`;
        }
      }
      return findOtherOwner(entity, entityRef);
    },
  };
}

/** @param entityRef - the object's annotation `promotions.entityRef` */
export function findOtherOwner(
  entity: Record<string, unknown>,
  entityRef: string | undefined,
): string | undefined {
  const refs = [refOf(entity), ...formerRefsOf(entity)];
  return entityRef && !refs.includes(entityRef.toLowerCase())
    ? `It is annotated for ${entityRef}.`
    : undefined;
}

export function isSelected(
  selection: EntitySelection,
  application: ApplicationSummary,
): boolean {
  return selection.matches(application) && !selection.findRefusal(application);
}

export function isAllowedProject(
  { projects }: AnnotationSettings,
  { project }: ApplicationSummary,
): boolean {
  return projects.some(pattern => matchesGlob(pattern, project));
}

function chooseInstances(
  list: string | undefined,
  proxyUrl: string | undefined,
  allowed: ApplicationInventory[],
): Pick<EntitySelection, 'instances' | 'problems'> {
  if (list) {
    const names = list.split(',').flatMap(name => name.trim() || []);
    const unknown = names.filter(name => !allowed.some(it => it.name === name));
    const problem = `${KEYS.instances} names ${formatList(
      unknown,
    )}, which ${SETTINGS_KEY}.instances does not list.`;
    return {
      instances: allowed.filter(({ name }) => names.includes(name)),
      problems: unknown.length > 0 ? [problem] : [],
    };
  }
  const proxied = allowed.filter(it => proxyUrl && it.proxyUrl === proxyUrl);
  if (proxied.length > 0) {
    return { instances: proxied, problems: [] };
  }
  const problem = `Unknown ${KEYS.proxyUrl} ${proxyUrl}. Set proxyUrl in promotions.argocd.instances.`;
  return !proxyUrl || proxyUrl === DEFAULT_PROXY_URL
    ? { instances: allowed, problems: [] }
    : { instances: [], problems: [problem] };
}

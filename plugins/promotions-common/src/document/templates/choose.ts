import { FilterPredicate } from '@backstage/filter-predicates';
import {
  DocumentError,
  TemplateAssignment,
  TemplateRollout,
} from '../../model';
import { hashText } from '../../lib/hashText';
import { unknownNameMessage } from '../../lib/suggest';
import {
  PIPELINE_REF_ANNOTATION,
  PIPELINE_TEMPLATE_ANNOTATION,
} from '../../model/annotations';
import { toEntityFilter } from '../../model/entityFilter';
import { annotationOf, describeEntity, refOf } from './entity';

/**
 * The value that the catalog processor writes to `promotions/pipeline-ref` for
 * an entity that uses a template, so that one annotation finds all entities
 * with a pipeline.
 */
export const FROM_TEMPLATE = 'template';

/** The template version selected for an entity. */
export interface TemplateChoice {
  name: string;
  /** Absent if the template or version does not exist; see `errors`. */
  version?: number;
  errors?: DocumentError[];
}

/**
 * Returns the template reference of an entity, in annotation format. The
 * entity's own document takes precedence, then its annotation, then the first
 * matching assignment.
 */
export function templateOf(
  entity: Record<string, unknown>,
  assignments: readonly TemplateAssignment[],
): string | undefined {
  const own = annotationOf(entity, PIPELINE_REF_ANNOTATION);
  if (own !== undefined && own !== FROM_TEMPLATE) {
    return undefined;
  }
  const requested = annotationOf(entity, PIPELINE_TEMPLATE_ANNOTATION)?.trim();
  return requested !== undefined || !refOf(entity).startsWith('component:')
    ? requested
    : assignments.find(({ entities }) => matches(entities, entity))?.template;
}

/** Returns the assignments of the templates that have one, in order. */
export function assignmentsOf(
  templates: ReadonlyArray<{ name: string; rollout: TemplateRollout }>,
): TemplateAssignment[] {
  return templates.flatMap(({ name, rollout: { assign } }) =>
    assign === undefined ? [] : { template: name, entities: assign },
  );
}

/**
 * Selects the template version for an entity, or returns undefined if it uses
 * no template.
 */
export function chooseTemplate(
  entity: Record<string, unknown>,
  templates: ReadonlyArray<{
    name: string;
    rollout: TemplateRollout;
    versions: ReadonlyArray<{ version: number }>;
  }>,
): TemplateChoice | undefined {
  const requested = templateOf(entity, assignmentsOf(templates));
  if (requested === undefined) {
    return undefined;
  }
  const [name, ...pinned] = requested.split('@');
  const missing = (noun: string, word: string, known: string[]) => ({
    name,
    errors: [
      {
        path: '',
        line: 0,
        column: 0,
        message: `${unknownNameMessage(
          noun,
          word,
          known,
          'Ask an administrator to publish it.',
        )} Check the annotation \`${PIPELINE_TEMPLATE_ANNOTATION}\` of ${describeEntity(
          entity,
        )}.`,
      },
    ],
  });
  const template = templates.find(each => each.name === name);
  if (!template) {
    return missing(
      'template',
      name,
      templates.map(each => each.name),
    );
  }
  const { version: defaultVersion, next } = template.rollout;
  const isNext =
    next &&
    matches(next.entities, entity) &&
    rankOf(name, entity) < (next.share ?? 100);
  const version =
    pinned.length > 0
      ? pinned.join('@')
      : String(isNext ? next.version : defaultVersion);
  const known = template.versions.map(each => String(each.version));
  return known.includes(version)
    ? { name, version: Number(version) }
    : missing(`\`${name}\` version`, version, known);
}

function matches(predicate: unknown, entity: Record<string, unknown>): boolean {
  return toEntityFilter(predicate as FilterPredicate | undefined)(entity);
}

/**
 * Hashes the template and entity names to a stable rank in [0, 100), so that
 * raising the share never drops an entity.
 */
function rankOf(template: string, entity: Record<string, unknown>): number {
  const prefix = hashText(`${template} ${refOf(entity)}`).slice(0, 6);
  return (parseInt(prefix, 16) / 2 ** 24) * 100;
}

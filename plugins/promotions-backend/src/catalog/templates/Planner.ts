import { AuthService } from '@backstage/backend-plugin-api';
import { CATALOG_FILTER_EXISTS } from '@backstage/catalog-client';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Config } from '@backstage/config';
import {
  DocumentReach,
  DocumentRegistry,
  PIPELINE_TEMPLATE_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';
import {
  assignmentsOf,
  chooseTemplate,
  RenderedTemplate,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CatalogReader, entitiesOf } from '../entities';
import { toStoredEntity } from '../../database/pipelines/storedEntity';
import { Environments } from '../../outbound/environments/Environments';
import { mapInSlices, runInSlices } from '../../lib/timeSlices';
import { digest } from './digest';
import { LibraryTemplate, readVersion } from './TemplateLibrary';

export interface PlannerOptions {
  catalog: CatalogReader;
  auth: AuthService;
  config: Config;
  registry: DocumentRegistry;
  reachFor(entity: Record<string, unknown>): DocumentReach;
  environments(): Promise<Environments>;
}

/** The desired template state of an entity. */
export interface Plan {
  entityRef: string;
  entity: Record<string, unknown>;
  template: string;
  /** Template and version, for example `service@2`. */
  wanted: string;
  wave: string;
  /** The user whose rollout is in progress, unless the entity pins a version. */
  rolledOutBy?: string;
  /** Whether a rollout selects the template, and not the entity's annotation. */
  isAssigned: boolean;
  /** Digest of everything that the result of `fill` depends on. */
  inputs: string;
  fill(): Generator<void, RenderedTemplate>;
}

/**
 * Computes the desired template state of entities, for both previews and waves.
 */
export class Planner {
  /** Read once, because grants only take effect at startup. */
  readonly #grants: string;

  constructor(private readonly options: PlannerOptions) {
    this.#grants = JSON.stringify(
      options.config.getOptional('promotions.grants') ?? [],
      (key, value) => (key === 'credentials' ? undefined : value),
    );
  }

  /** Yields pages of the entities that may use one of the templates. */
  candidates(templates: LibraryTemplate[]): AsyncGenerator<Entity[]> {
    const annotated = {
      [`metadata.annotations.${PIPELINE_TEMPLATE_ANNOTATION}`]:
        CATALOG_FILTER_EXISTS,
    };
    return entitiesOf(
      this.options.catalog,
      this.options.auth,
      assignmentsOf(templates).length > 0
        ? [annotated, { kind: 'component' }]
        : annotated,
    );
  }

  /** Returns a plan for each entity that uses a template. */
  async plan(
    entities: Entity[],
    templates: LibraryTemplate[],
  ): Promise<Plan[]> {
    const { registry, reachFor } = this.options;
    const declared = await this.options.environments();
    const environments = declared.names();
    const kinds = [
      registry.steps,
      registry.conditionSources,
      registry.freightSources,
    ].map(each => [...each.keys()].sort());
    const contextDigest = digest(this.#grants, declared.all, kinds);
    const parsed = new Map<string, Awaited<ReturnType<typeof readVersion>>>();
    for (const { document } of templates.flatMap(each => each.versions)) {
      parsed.set(document, await readVersion(document));
    }
    const plans = mapInSlices(entities, (catalogEntity): Plan[] => {
      const entity = toStoredEntity(catalogEntity);
      const choice = chooseTemplate(entity, templates);
      if (!choice) {
        return [];
      }
      const libraryTemplate = templates.find(
        ({ name }) => name === choice.name,
      );
      const version = libraryTemplate?.versions.find(
        each => each.version === choice.version,
      );
      const parsedVersion = version && parsed.get(version.document);
      const template = parsedVersion?.template ?? choice.errors ?? [];
      // The annotation is arbitrary text and may not be valid as a table key.
      const name = NAME_PATTERN.test(choice.name) ? choice.name : '?';
      const annotation =
        catalogEntity.metadata.annotations?.[PIPELINE_TEMPLATE_ANNOTATION];
      return [
        {
          entityRef: stringifyEntityRef(catalogEntity),
          entity,
          template: name,
          wanted: version ? `${name}@${version.version}` : name,
          wave: libraryTemplate?.wave ?? '',
          rolledOutBy:
            libraryTemplate?.isFinished || annotation?.includes('@')
              ? undefined
              : libraryTemplate?.changedBy,
          isAssigned: annotation === undefined,
          inputs: digest(entity, parsedVersion?.digest, choice, contextDigest),
          *fill() {
            return Array.isArray(template)
              ? { errors: template }
              : yield* template.fillIn(entity, registry, {
                  reach: reachFor(entity),
                  environments,
                });
          },
        },
      ];
    });
    return (await runInSlices(plans)).flat();
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import {
  CatalogProcessor,
  CatalogProcessorCache,
} from '@backstage/plugin-catalog-node';
import {
  FleetApi,
  PIPELINE_REF_ANNOTATION,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FROM_TEMPLATE,
  templateOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { declaresPipelines } from '../entities';
import { toStoredEntity } from '../../database/pipelines/storedEntity';

const CACHE_TTL_MS = 5_000;
const ASSIGNED = 'assigned';

type Assignments = Awaited<ReturnType<FleetApi['listTemplateAssignments']>>;

/**
 * Annotates the entities that use a template or have a generated pipeline.
 * Backstage shows a tab or card based on the entity alone, so that must be visible in it.
 */
export class TemplateProcessor implements CatalogProcessor {
  #cached?: {
    at: number;
    assignments: Promise<Assignments | undefined>;
  };

  constructor(
    private readonly api: Pick<FleetApi, 'listTemplateAssignments'>,
    private readonly logger: LoggerService,
  ) {}

  getProcessorName(): string {
    return 'PromotionsTemplateProcessor';
  }

  async postProcessEntity(
    entity: Entity,
    _location: unknown,
    _emit: unknown,
    cache: CatalogProcessorCache,
  ): Promise<Entity> {
    if (!(await this.#hasRenderedPipeline(entity, cache))) {
      return entity;
    }
    const annotations = {
      ...entity.metadata.annotations,
      [PIPELINE_REF_ANNOTATION]: FROM_TEMPLATE,
    };
    return { ...entity, metadata: { ...entity.metadata, annotations } };
  }

  async #hasRenderedPipeline(
    entity: Entity,
    cache: CatalogProcessorCache,
  ): Promise<boolean> {
    const stored = toStoredEntity(entity);
    const requestsTemplate = templateOf(stored, []) !== undefined;
    if (
      requestsTemplate ||
      declaresPipelines(entity) ||
      entity.kind !== 'Component'
    ) {
      return requestsTemplate;
    }
    const assignments = await this.#assignments();
    // Fall back to the cached result while Promotions is unavailable.
    const isAssigned = assignments
      ? templateOf(stored, assignments.items) !== undefined ||
        assignments.generatedFor?.includes(stringifyEntityRef(entity)) === true
      : (await cache.get(ASSIGNED)) === true;
    await cache.set(ASSIGNED, isAssigned);
    return isAssigned;
  }

  #assignments() {
    if (!this.#cached || Date.now() - this.#cached.at > CACHE_TTL_MS) {
      const assignments = this.api.listTemplateAssignments().catch(error => {
        this.logger.warn('Failed to read pipeline template assignments', error);
        return undefined;
      });
      this.#cached = { at: Date.now(), assignments };
    }
    return this.#cached.assignments;
  }
}

import { LoggerService } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import {
  CatalogProcessor,
  CatalogProcessorCache,
} from '@backstage/plugin-catalog-node';
import {
  FleetApi,
  PIPELINE_REF_ANNOTATION,
  TemplateAssignment,
} from '@promotions/backstage-plugin-promotions-common';
import {
  FROM_TEMPLATE,
  templateOf,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { declaresPipelines } from '../entities';
import { toStoredEntity } from '../../database/pipelines/storedEntity';

const KEPT_MS = 5_000;
const ASSIGNED = 'assigned';

/**
 * Annotates the entities that use a template. Backstage shows a tab or card
 * based on the entity alone, so an assignment must be visible in it.
 */
export class TemplateProcessor implements CatalogProcessor {
  #asked?: { at: number; answer: Promise<TemplateAssignment[] | undefined> };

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
    if (!(await this.#usesTemplate(entity, cache))) {
      return entity;
    }
    const annotations = {
      ...entity.metadata.annotations,
      [PIPELINE_REF_ANNOTATION]: FROM_TEMPLATE,
    };
    return { ...entity, metadata: { ...entity.metadata, annotations } };
  }

  async #usesTemplate(
    entity: Entity,
    cache: CatalogProcessorCache,
  ): Promise<boolean> {
    const stored = toStoredEntity(entity);
    const asks = templateOf(stored, []) !== undefined;
    if (asks || declaresPipelines(entity) || entity.kind !== 'Component') {
      return asks;
    }
    const assignments = await this.#assignments();
    // Fall back to the cached result while Promotions is unavailable.
    const isAssigned = assignments
      ? templateOf(stored, assignments) !== undefined
      : (await cache.get(ASSIGNED)) === true;
    await cache.set(ASSIGNED, isAssigned);
    return isAssigned;
  }

  #assignments() {
    if (!this.#asked || Date.now() - this.#asked.at > KEPT_MS) {
      const answer = this.api.listTemplateAssignments().then(
        ({ items }) => items,
        error => {
          this.logger.warn(
            'Failed to read pipeline template assignments',
            error,
          );
          return undefined;
        },
      );
      this.#asked = { at: Date.now(), answer };
    }
    return this.#asked.answer;
  }
}

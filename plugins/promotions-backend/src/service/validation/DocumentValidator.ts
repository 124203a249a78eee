import { AuthService } from '@backstage/backend-plugin-api';
import {
  Entity,
  parseEntityRef,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { InputError } from '@backstage/errors';
import {
  DocumentError,
  DocumentValidation,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findWarnings,
  PipelineSnapshot,
  editorSchema,
  validateDocument,
  withExcerpts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ResultCache } from '@promotions/backstage-plugin-promotions-node/internal';
import { hash } from 'node:crypto';
import { DocumentFilesOptions } from '../../catalog/DocumentFiles';
import { CatalogReader, findEntity } from '../../catalog/entities';
import { isTemplateRef } from '../../database/identityMatching/locations';
import { toStoredEntity } from '../../database/pipelines/storedEntity';
import { Store } from '../../database/Store';
import { runInSlices } from '../../lib/timeSlices';

export interface DocumentValidatorOptions extends Pick<
  DocumentFilesOptions,
  'registry' | 'reachFor' | 'environments' | 'maxBytes'
> {
  catalog: CatalogReader;
  auth: AuthService;
  store: Pick<Store, 'getPipelineDocument'>;
  mandatoryGates?(id: string): Promise<PipelineSnapshot['mandatoryGates']>;
}

/** Checks documents with the installed steps and sources. Stores nothing. */
export class DocumentValidator {
  /** Keyed by a hash of the pipeline's name, its source and what the rules add. */
  readonly #warnings = new ResultCache<DocumentError[]>();
  #jsonSchema?: Record<string, unknown>;

  constructor(private readonly options: DocumentValidatorOptions) {}

  /** @throws InputError if the reference is malformed */
  async findEntity(entityRef: string): Promise<Entity | undefined> {
    const { catalog, auth } = this.options;
    return findEntity(catalog, auth, fullRef(entityRef));
  }

  /** Validates a document as if the entity referred to it. */
  async validate(owner: Entity, document: string): Promise<DocumentValidation> {
    const { registry, reachFor, maxBytes } = this.options;
    const entity = toStoredEntity(owner);
    const environments = await this.options.environments?.();
    return runInSlices(
      validateDocument(document, registry, {
        entity,
        reach: reachFor(entity),
        environments: environments?.names(),
        maxBytes,
      }),
    );
  }

  /** Returns the warnings of a pipeline's active document. */
  async warningsOf({
    id,
    name,
    document,
  }: PipelineSummary): Promise<DocumentError[]> {
    const { store, registry, maxBytes } = this.options;
    const { source, pipeline } = (await store.getPipelineDocument(id)) ?? {};
    // Users cannot edit a generated document.
    if (source === undefined || !pipeline || pipeline.generated) {
      return [];
    }
    const mandatory = (await this.options.mandatoryGates?.(id)) ?? {};
    const signedStages = Object.keys(mandatory).filter(stage =>
      mandatory[stage].some(
        ({ gate }) => gate.kind === 'check' && gate.uses === 'signature',
      ),
    );
    const key = hash('sha256', `${name}\n${signedStages}\n${source}`);
    const warnings = await this.#warnings.get(key, () =>
      runInSlices(
        findWarnings(source, registry, {
          maxBytes,
          pipeline: name,
          signedStages,
        }),
      ),
    );
    // The source of a rendered template has no lines that users can see.
    return isTemplateRef(document.ref)
      ? warnings.map(warning => ({ ...warning, line: 0, column: 0 }))
      : withExcerpts(warnings, source);
  }

  /** Generated on first use, when all modules have been registered. */
  jsonSchema(): Record<string, unknown> {
    return (this.#jsonSchema ??= editorSchema(this.options.registry));
  }
}

function fullRef(entityRef: string): string {
  try {
    return stringifyEntityRef(
      parseEntityRef(entityRef, { defaultKind: 'component' }),
    );
  } catch {
    throw new InputError(
      'entityRef: must be an entity reference, such as component:default/shop.',
    );
  }
}

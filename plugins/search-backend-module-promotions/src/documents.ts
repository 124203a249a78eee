import { parseEntityRef } from '@backstage/catalog-model';
import { IndexableDocument } from '@backstage/plugin-search-common';
import {
  Artifact,
  artifactRevisions,
  artifactVersion,
  BoardStage,
  Freight,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  heldName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { documentResourceRef } from './visibility';

/** A search document for a pipeline, stage or version. */
export interface PromotionsDocument extends IndexableDocument {
  kind: 'pipeline' | 'stage' | 'version';
  entityRef: string;
}

/** Builds the search documents of one pipeline. */
export class PipelineDocuments {
  readonly #entity: string;
  readonly #tab: string;

  /** @param locationTemplate - path of an entity's Promotions tab */
  constructor(
    private readonly pipeline: PipelineSummary,
    locationTemplate: string,
  ) {
    const { kind, namespace, name } = parseEntityRef(pipeline.entityRef);
    const parts: Record<string, string> = { kind, namespace, name };
    this.#entity = name;
    this.#tab = locationTemplate.replace(
      /:(kind|namespace|name)\b/g,
      (_, part) => encodeURIComponent(parts[part].toLocaleLowerCase('en-US')),
    );
  }

  /**
   * Omits the stages, because a user who can read the pipeline may not be
   * allowed to read them.
   */
  ofPipeline(): PromotionsDocument {
    const { name, title = name, description = '' } = this.pipeline;
    const baseTitle = `Promotions of ${this.#entity}`;
    return this.#document('pipeline', {
      title: title === this.#entity ? baseTitle : `${baseTitle}: ${title}`,
      text: description,
    });
  }

  ofStage(stage: BoardStage, freight: Freight[]): PromotionsDocument {
    const runs = stage.serving && heldName({ freight }, stage.serving);
    return this.#document('stage', {
      stage: stage.name,
      title: `${this.#entity} in ${stage.name}`,
      text: [
        runs ? `Runs ${runs}.` : 'Version unknown.',
        ...(stage.description ? [stage.description] : []),
      ].join(' '),
    });
  }

  ofVersion(freight: Freight): PromotionsDocument {
    return this.#document('version', {
      freight: freight.id,
      title: `${displayVersion(freight)} of ${this.#entity}`,
      text: [...freight.artifacts.map(textOf), freight.alias].join('; '),
    });
  }

  #document(
    kind: PromotionsDocument['kind'],
    content: { title: string; text: string; stage?: string; freight?: string },
  ): PromotionsDocument {
    const { id, entityRef } = this.pipeline;
    const { title, text, stage, freight } = content;
    const query = new URLSearchParams({
      pipeline: id,
      ...(stage && { stage }),
      ...(freight && { freight }),
    });
    return {
      kind,
      entityRef,
      title,
      text,
      location: `${this.#tab}?${query}`,
      authorization: { resourceRef: documentResourceRef(entityRef, id, stage) },
    };
  }
}

/** The searchable text of an artifact. */
function textOf(artifact: Artifact): string {
  const { kind, name } = artifact;
  return [
    kind === 'generic' ? name : artifact.repository,
    ...new Set([artifactVersion(artifact), ...artifactRevisions(artifact)]),
    ...(kind === 'commit' && artifact.subject ? [artifact.subject] : []),
  ].join(' ');
}

import {
  DocumentRegistry,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  GENERATED_REF,
  parsePipelineDocumentInSlices,
  pipelineNamesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { stringify } from 'yaml';
import { PipelineDocumentUpdate } from '../../database/types';

/** Writes a generated spec as a document, and validates it like any other. */
export function* renderDocument(
  subject: Pick<PipelineDocumentUpdate, 'entityRef' | 'entity'>,
  spec: object,
  {
    registry,
    ...generated
  }: { registry: DocumentRegistry } & NonNullable<Pipeline['generated']>,
): Generator<void, PipelineDocumentUpdate> {
  const { entityRef, entity } = subject;
  const source = stringify(toDocument(entity, spec), {
    aliasDuplicateObjects: false,
    lineWidth: 0,
  });
  const { pipelines, errors = [] } = yield* parsePipelineDocumentInSlices(
    source,
    registry,
  );
  const pipeline = pipelines && { ...pipelines[0], generated };
  return {
    entityRef,
    entity,
    ref: GENERATED_REF,
    pipeline,
    source,
    checkIdentity: true,
    status: { ref: GENERATED_REF, state: pipeline ? 'Good' : 'Broken', errors },
  };
}

export function toDocument(entity: Record<string, unknown>, spec: object) {
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: pipelineNamesOf(entity),
    spec,
  };
}

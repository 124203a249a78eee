import {
  parsePipelineDocument,
  PipelineDocument,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { builtInKinds } from '../validate/builtInKinds';

/** The stages as the backend sees them. Empty if the document is invalid. */
export function parseStages(document: PipelineDocument): Stage[] {
  const text = JSON.stringify(document);
  return (
    parsePipelineDocument(text, builtInKinds()).pipelines?.[0].stages ?? []
  );
}

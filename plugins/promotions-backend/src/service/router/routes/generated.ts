import { NotFoundError } from '@backstage/errors';
import { Handlers, HandlerSources } from '../handlers';

/** Handlers for the pipelines that are generated from annotations. */
export function generatedHandlers({ templates }: HandlerSources): Handlers {
  const { generated } = templates;
  return {
    async getGeneratedDocument({ pipeline: { id, view } }) {
      // The document names all stages.
      const found = view.everything && (await generated.store.findDocument(id));
      if (!found) {
        throw new NotFoundError(
          'The pipeline has no generated document that you may read.',
        );
      }
      return found;
    },

    getGenerationReport: () => generated.report(),
  };
}

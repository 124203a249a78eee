import { NotFoundError } from '@backstage/errors';
import { Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

/** Handlers for the pipelines that are generated from annotations. */
export function generatedHandlers({
  templates,
  store,
}: HandlerSources): Handlers {
  const { generated } = templates;
  return {
    async getGeneratedDocument({ pipeline: { id, view } }) {
      // The document names all stages, so the caller must be allowed to see all of them.
      const snapshot =
        view.everything &&
        (await store.readSnapshot(id, { partial: true, forDisplay: true }));
      const found = snapshot && (await generated.draft(id, snapshot));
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

import { assignmentsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  listTemplates,
  previewRollout,
} from '../../../catalog/templates/reports';
import { Created, Handlers } from '../handlers';
import { HandlerSources } from '../HandlerSources';

/** Handlers for administering pipeline templates. */
export function templateHandlers({ templates }: HandlerSources): Handlers {
  const { library } = templates;
  return {
    listTemplates: async ({ caller }) => ({
      items: await listTemplates(templates, caller),
    }),

    listTemplateAssignments: async () => {
      const generatedFor = await templates.generated.store.listEntities();
      return {
        items: assignmentsOf(await library.all()),
        ...(generatedFor.length > 0 && { generatedFor }),
      };
    },

    async publishTemplate({ actor, body }) {
      const { version, isNew } = await library.publish(
        body.document,
        actor.ref,
      );
      return isNew ? new Created(version) : version;
    },

    previewTemplateRollout: ({ caller, params, body }) =>
      previewRollout(templates, caller, params.template, body),

    async setTemplateRollout({ actor, params, body }) {
      await library.setRollout(params.template, body, actor.ref);
      return body;
    },
  };
}

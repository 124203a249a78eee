import {
  policyManagePermission,
  templateManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import {
  assignmentsOf,
  Operation,
  operations,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { Templates } from '../../../catalog/templates/createTemplates';
import {
  listTemplates,
  previewRollout,
} from '../../../catalog/templates/reports';
import { addRoute, RouteResponse, Call, RouteContext } from '../route';

/** Routes for administering pipeline templates. */
export function addTemplateRoutes(
  router: Router,
  context: RouteContext & { templates: Templates },
): void {
  const { templates } = context;
  const add = <O extends Operation>(
    operation: O,
    handler: (call: Call<O>) => Promise<RouteResponse<O>>,
  ) =>
    addRoute(router, context, operation, async call => {
      await call.caller.assert(templateManagePermission);
      // Also require this, because permission policies often allow unknown
      // permissions and a template runs with the grants of every component.
      await call.caller.assert(policyManagePermission);
      return handler(call);
    });

  add(operations.listTemplates, async ({ caller }) => ({
    status: 200,
    body: { items: await listTemplates(templates, caller) },
  }));

  add(operations.listTemplateAssignments, async () => ({
    status: 200,
    body: { items: assignmentsOf(await templates.library.all()) },
  }));

  add(operations.publishTemplate, async ({ caller, body }) => {
    const { version, isNew } = await templates.library.publish(
      body.document,
      caller.actor.ref,
    );
    return { status: isNew ? 201 : 200, body: version };
  });

  add(operations.previewTemplateRollout, async ({ caller, params, body }) => ({
    status: 200,
    body: await previewRollout(templates, caller, params.template, body),
  }));

  add(operations.setTemplateRollout, async ({ caller, params, body }) => {
    await templates.library.setRollout(params.template, body, caller.actor.ref);
    return { status: 202, body };
  });
}

import {
  freezeManagePermission,
  policyManagePermission,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { PipelineAccess } from '../../../engine/changePipeline';
import { FleetCalendar } from '../../../fleet/calendar/FleetCalendar';
import { Fleet } from '../../../fleet/scope';
import { addRoute, RouteContext } from '../route';

/** Routes for the calendar and scope previews. */
export function addCalendarRoutes(
  router: Router,
  context: RouteContext & { fleet: Fleet; changes: { access: PipelineAccess } },
): void {
  const calendar = new FleetCalendar(context.fleet, context.changes.access);

  addRoute(
    router,
    context,
    operations.getCalendar,
    async ({ caller, query }) => ({
      status: 200,
      body: await calendar.month(caller, query),
    }),
  );

  addRoute(
    router,
    context,
    operations.previewFreeze,
    async ({ caller, body }) => {
      await caller.assert(freezeManagePermission);
      return { status: 200, body: await calendar.previewFreeze(caller, body) };
    },
  );

  addRoute(
    router,
    context,
    operations.previewPolicy,
    async ({ caller, body }) => {
      await caller.assert(policyManagePermission);
      return { status: 200, body: await calendar.previewPolicy(caller, body) };
    },
  );
}

import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { readChoices } from '../../../fleet/matrix/readChoices';
import { readMatrix } from '../../../fleet/matrix/readMatrix';
import { Fleet } from '../../../fleet/scope';
import { addRoute, RouteContext } from '../route';

export function addMatrixRoutes(
  router: Router,
  context: RouteContext & { fleet: Fleet; now?: () => Date },
): void {
  const { fleet, now = () => new Date() } = context;

  addRoute(
    router,
    context,
    operations.getMatrix,
    async ({ caller, query }) => ({
      status: 200,
      body: await readMatrix(fleet, caller, query, now()),
    }),
  );

  addRoute(router, context, operations.getFleetChoices, async ({ caller }) => ({
    status: 200,
    body: await readChoices(fleet, caller),
  }));
}

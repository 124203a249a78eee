import { operations } from '@promotions/backstage-plugin-promotions-common/engine';
import { Router } from 'express';
import { Delivery } from '../../../fleet/delivery/Delivery';
import { Fleet } from '../../../fleet/scope';
import { addRoute, RouteContext } from '../route';

export function addDeliveryRoutes(
  router: Router,
  context: RouteContext & { fleet: Fleet; now?: () => Date },
): void {
  const delivery = new Delivery(context.fleet, context.now);

  addRoute(router, context, operations.getDeliveryMetrics, async call => ({
    status: 200,
    body: await delivery.metrics(call.caller, call.query),
  }));

  addRoute(router, context, operations.listDeployments, async call => ({
    status: 200,
    body: await delivery.list(call.caller, call.query),
  }));
}

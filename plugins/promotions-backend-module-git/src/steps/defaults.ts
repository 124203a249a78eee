import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  freightName,
  isRollbackPromotion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  StepContext,
  stepOwner,
} from '@promotions/backstage-plugin-promotions-node';

type Context = StepContext<unknown>;

/**
 * The freight and its destination: `1.2.0 (calm-otter) to prod (eu)`, or
 * `prod (eu) to 1.1.0 (bold-heron)` for a rollback.
 */
export function describePromoted(
  context: Context,
  nameOf: (freight: Freight) => string = freightName,
): string {
  const { freight, stage, target } = context;
  const { freight: ids } = stepOwner(context);
  const names = freight.filter(({ id }) => ids.includes(id)).map(nameOf);
  const place = target ? `${stage.name} (${target.name})` : stage.name;
  return isRollbackPromotion(context.promotion)
    ? `${place} to ${names.join(', ')}`
    : `${names.join(', ')} to ${place}`;
}

/**
 * The default commit message and pull request title. It names the pipeline only
 * if that differs from the component: `Promote shop/api 1.2.0 to prod`.
 */
export function defaultSubject(context: Context): string {
  const { entityRef, name } = context.pipeline;
  const component = entityRef.slice(entityRef.indexOf('/') + 1);
  const subject = component === name ? name : `${component}/${name}`;
  const change = describePromoted(context, displayVersion);
  return isRollbackPromotion(context.promotion)
    ? `Roll back ${subject} in ${change}`
    : `Promote ${subject} ${change}`;
}

/** A branch name that is unique to the promotion or task, and its target. */
export function generatedBranch(context: Context): string {
  const { pipeline, stage, target } = context;
  const place = target ? `${stage.name}/${target.name}` : stage.name;
  return `promotions/${pipeline.name}/${place}/${stepOwner(context).id}`;
}

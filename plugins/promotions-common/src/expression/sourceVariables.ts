import { Freight, Stage, Target } from '../model';
import { freightContext, originsContext } from './freightContext';
import { stageContext } from './gateContext';

/** The fields of `freight` in the expressions of a condition. */
export const FREIGHT_FIELDS: readonly string[] = [
  'id',
  'alias',
  'origin',
  'version',
  'createdAt',
  'createdBy',
  'metadata',
  'labels',
  'images',
  'charts',
  'commits',
  'generic',
  'origins',
];

/**
 * `freight`, `stage` and `target` for the expressions of a condition source, in
 * the same shape as for steps. A variable without a value is absent.
 */
export function sourceVariables({
  freight = [],
  stage,
  target,
}: {
  freight?: readonly Freight[];
  stage?: Pick<Stage, 'name' | 'description' | 'labels' | 'targets'> &
    Partial<Pick<Stage, 'freight'>>;
  target?: Target;
}): Record<string, unknown> {
  return {
    ...(freight.length > 0 && {
      freight: {
        ...freightContext(freight),
        origins: originsContext(freight, stage?.freight),
      },
    }),
    ...(stage && { stage: stageContext(stage) }),
    ...(target && { target }),
  };
}

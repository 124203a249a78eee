import {
  pathsOf,
  expressionsIn,
  stepExpressions,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';

/** Fields of `promotion` that can name a resource, and differ in a retry. */
const IDENTIFYING_FIELDS = ['id', 'createdAt'];

/** Whether a step reads the identity of its promotion, directly or in `vars`. */
export function readsPromotionId(stage: Stage, step: StepDefinition): boolean {
  const own = stepExpressions(step);
  const names = own.flatMap(source => pathsOf(source, 'vars')).map(([n]) => n);
  const throughVars = Object.entries(stage.promotion.vars)
    .filter(([name]) => names.some(used => (used ?? name) === name))
    .flatMap(([, value]) => expressionsIn(value));
  return [...own, ...throughVars]
    .flatMap(source => pathsOf(source, 'promotion'))
    .some(([field]) => !field || IDENTIFYING_FIELDS.includes(field));
}

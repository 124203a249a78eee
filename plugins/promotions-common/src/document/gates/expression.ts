import { expressionField } from '../schema/fields';
import { gateScope } from '../../expression';
import { ExpressionGate } from '../../model';
import { GateKind } from './GateKind';

const schema = expressionField(
  'CEL expression that must be true. It can use `freight`, `stage`, `pipeline`, `entity`, `conditions` and `upstream`.',
  // Omits `gateScope.members`, which forbids `freight.origins`. That limit is for check
  // gates, whose results are stored per freight. An expression is evaluated in every
  // decision.
  { variables: gateScope.variables },
);

export const expressionKind: GateKind<ExpressionGate, typeof schema> = {
  schema,
  normalize: expression => ({ expression }),
};

import { FleetApi } from '../FleetApi';
import { Operation, operations, OperationTypes } from '../operations';
import { PromotionsApi } from '../PromotionsApi';
import { callOperation, PromotionsClientOptions } from './callOperation';

/** Takes the path parameters in order, then the body or the query. */
type Method<O extends Operation> = (
  ...args: Array<
    string | OperationTypes<O>['query'] | OperationTypes<O>['body'] | undefined
  >
) => Promise<OperationTypes<O>['result']>;

type Methods = {
  [K in keyof typeof operations]: Method<(typeof operations)[K]>;
};

/**
 * Client for the REST API, for use in a browser or a backend.
 *
 * A failed request throws a `ResponseError`. A promotion that its decision does
 * not allow throws a {@link PromotionRefusedError}.
 *
 * @example
 * ```ts
 * const promotions = new PromotionsClient({ discoveryApi, fetchApi });
 * const { items } = await promotions.listPipelines({
 *   entityRef: 'component:default/podinfo',
 * });
 * ```
 *
 * @public
 */
export class PromotionsClient {
  constructor(options: PromotionsClientOptions) {
    const all: PromotionsApi & FleetApi = {
      ...methods(options),
      createPromotion: (id, body, { idempotencyKey } = {}) =>
        callOperation(options, operations.createPromotion, {
          params: { id },
          headers: { 'idempotency-key': idempotencyKey },
          body,
        }),
      retryPromotion: (promotionId, body = {}, { idempotencyKey } = {}) =>
        callOperation(options, operations.retryPromotion, {
          params: { promotionId },
          headers: { 'idempotency-key': idempotencyKey },
          body,
        }),
      createTrain: (body, { idempotencyKey } = {}) =>
        callOperation(options, operations.createTrain, {
          headers: { 'idempotency-key': idempotencyKey },
          body,
        }),
      setHold: (id, { stage, origin, reason }) =>
        callOperation(options, operations.setHold, {
          params: { id, stage, origin },
          body: { reason },
        }),
      liftHold: (id, { stage, origin }) =>
        callOperation(options, operations.liftHold, {
          params: { id, stage, origin },
        }),
    };
    Object.assign(this, all);
  }
}

/**
 * The methods are generated from the operation definitions.
 *
 * @public
 */
export interface PromotionsClient extends PromotionsApi, FleetApi {}

function methods(options: PromotionsClientOptions): Methods {
  const all = Object.values<Operation>(operations).map(operation => {
    const parts = [...operation.path.matchAll(/\{(\w+)\}/g)];
    return [
      operation.id,
      (...values: unknown[]) =>
        callOperation(options, operation, {
          params: Object.fromEntries(
            parts.map(([, name], index) => [name, values[index]]),
          ),
          [operation.body ? 'body' : 'query']: values[parts.length],
        }),
    ];
  });
  return Object.fromEntries(all);
}

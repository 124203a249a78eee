import {
  EnvironmentRequest,
  FleetApi,
  operations,
  OperationTypes,
  Page,
  PageQuery,
  PromotionsApi,
} from '../api';
import { Operation } from '../api/operations';
import { Environment, FreightWithStatus } from '../model';
import { callOperation, PromotionsClientOptions } from './callOperation';

/**
 * Everything that the client can call.
 *
 * @public
 */
export interface ClientApi extends Required<PromotionsApi> {
  /** One freight, by id or alias, with what has happened to it. */
  getFreight(id: string, freight: string): Promise<FreightWithStatus>;
  listEnvironments(query?: PageQuery): Promise<Page<Environment>>;
  createEnvironment(request: EnvironmentRequest): Promise<Environment>;
  updateEnvironment(
    environmentId: string,
    request: EnvironmentRequest,
  ): Promise<Environment>;
  /** What it owned is no longer protected. */
  deleteEnvironment(environmentId: string): Promise<void>;
}

/** Takes the parts of the path in their order, then the body or the query. */
type Method<O extends Operation> = (
  ...given: Array<
    string | OperationTypes<O>['query'] | OperationTypes<O>['body'] | undefined
  >
) => Promise<OperationTypes<O>['result']>;

type Methods = {
  [K in keyof typeof operations]: Method<(typeof operations)[K]>;
};

/**
 * Calls the REST API of the plugin, from a browser or from a backend.
 *
 * Refusals throw a `ResponseError`; a promotion that its decision refuses
 * throws a {@link PromotionRefusedError}.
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
    const all: ClientApi & FleetApi = {
      ...methods(options),
      createPromotion: (id, body, { idempotencyKey } = {}) =>
        callOperation(options, operations.createPromotion, {
          params: { id },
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
 * Each call is made from the table of operations, so that none is missing.
 *
 * @public
 */
export interface PromotionsClient extends ClientApi, FleetApi {}

function methods(options: PromotionsClientOptions): Methods {
  const all = Object.values<Operation>(operations).map(operation => {
    const parts = [...operation.path.matchAll(/\{(\w+)\}/g)];
    return [
      operation.id,
      (...given: unknown[]) =>
        callOperation(options, operation, {
          params: Object.fromEntries(
            parts.map(([, name], index) => [name, given[index]]),
          ),
          [operation.body ? 'body' : 'query']: given[parts.length],
        }),
    ];
  });
  return Object.fromEntries(all);
}

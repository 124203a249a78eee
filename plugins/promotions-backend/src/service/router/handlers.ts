import {
  Operation,
  operations,
  OperationTypes,
} from '@promotions/backstage-plugin-promotions-common/internal';
import type { AuthorizedCall } from './authorize';

/** Selects 201 in an operation that can also respond with 200. */
export class Created<T> {
  constructor(readonly body: T) {}
}

export type Result<O extends Operation> = OperationTypes<O>['result'];

/** Returns the response body, redacted for the caller. */
type Handler<O extends Operation> = (
  call: AuthorizedCall<O>,
) => Promise<
  [Result<O>] extends [undefined] ? void : Result<O> | Created<Result<O>>
>;

/** Handlers by operation ID. */
export type Handlers = {
  [Id in keyof typeof operations]?: Handler<(typeof operations)[Id]>;
};

/** Default number of items in a page, unless a route has its own. */
export const DEFAULT_PAGE_SIZE = 25;

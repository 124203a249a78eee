import { BasicPermission } from '@backstage/plugin-permission-common';
import { z } from 'zod';
import { PipelinePermission, StagePermission } from '../permissions';
import { PermissionCheck } from './PermissionCheck';

/**
 * Authentication that an operation requires: `credentials` for a signed-in user
 * or a service, `signature` for a sender that signs the body, and `public` for
 * operations that return only public information.
 */
export type OperationAccess = 'credentials' | 'signature' | 'public';

/**
 * One REST API operation. The OpenAPI document, the router's validation and
 * authorization, and the client are all derived from these definitions.
 */
export interface Operation<
  P extends z.ZodObject = z.ZodObject,
  Q extends z.ZodObject = z.ZodObject,
  H extends z.ZodObject = z.ZodObject,
  B extends z.ZodType = z.ZodType,
  R extends z.ZodType = z.ZodType,
  C extends PermissionCheck | undefined = PermissionCheck | undefined,
> {
  /** Unique id in camel case. */
  id: string;
  method: 'get' | 'post' | 'put' | 'patch' | 'delete';
  /** Path relative to `/api/promotions`, such as `/pipelines/{id}`. */
  path: string;
  tag: string;
  /** One line, without a final period. */
  summary: string;
  description?: string;
  access: OperationAccess;
  /**
   * Required permission, in addition to read access to the resource in the
   * path. A stage permission is checked in the stage of that resource, or else
   * in the `stage` of the body or query.
   */
  permission?: PipelinePermission | StagePermission | BasicPermission;
  check?: C;
  params: P;
  query: Q;
  /** Header names must be lowercase. */
  headers: H;
  body?: B;
  /** Absent if the response has no body. */
  result?: R;
  /** Descriptions of success responses, by status code. */
  success: Record<number, string>;
  /** Descriptions of operation-specific error responses, by status code. */
  refusals?: Record<number, string>;
  /** Schema of the 409 response, if it extends the standard error. */
  conflict?: z.ZodType;
}

const none = z.strictObject({});

/** Not strict, because every request has unrelated headers. */
const anyHeaders = z.object({});

type None = typeof none;

export function operation<
  P extends z.ZodObject = None,
  Q extends z.ZodObject = None,
  H extends z.ZodObject = None,
  B extends z.ZodType = z.ZodNever,
  R extends z.ZodType = z.ZodUndefined,
  C extends PermissionCheck | undefined = undefined,
>(
  definition: Omit<
    Operation<P, Q, H, B, R, C>,
    'params' | 'query' | 'headers' | 'access'
  > & { params?: P; query?: Q; headers?: H; access?: OperationAccess },
): Operation<P, Q, H, B, R, C> {
  return {
    access: 'credentials',
    ...definition,
    // Omitted schemas default to an empty object.
    params: definition.params ?? (none as z.ZodObject as P),
    query: definition.query ?? (none as z.ZodObject as Q),
    headers: definition.headers ?? (anyHeaders as z.ZodObject as H),
  };
}

/** The request and response types of an operation. */
export type OperationTypes<O extends Operation> = {
  params: z.output<O['params']>;
  query: z.output<O['query']>;
  headers: z.output<O['headers']>;
  body: z.output<NonNullable<O['body']>>;
  result: z.output<NonNullable<O['result']>>;
};

import type { components, operations, paths } from '@octokit/openapi-types';

/*
 * Types from GitHub's OpenAPI description. A path or a field that GitHub does
 * not have fails to compile.
 */

export type Schemas = components['schemas'];

export type Body<T extends keyof operations> = operations[T] extends {
  requestBody?: { content: { 'application/json': infer B } };
}
  ? NonNullable<B>
  : never;

export type Query<T extends keyof operations> = operations[T] extends {
  parameters: { query?: infer Q };
}
  ? NonNullable<Q>
  : never;

type Method = 'get' | 'post' | 'put' | 'patch';
type RepositoryPath = keyof paths & `/repos/{owner}/{repo}${string}`;

/** An endpoint of a repository, such as `GET /repos/{owner}/{repo}/pulls`. */
export type Endpoint = {
  [P in RepositoryPath]: {
    [M in Method]: paths[P] extends Record<M, object>
      ? `${Uppercase<M>} ${P}`
      : never;
  }[Method];
}[RepositoryPath];

import type { ForgeResponse } from '../../forges/pullRequestContract';
import { Schemas } from '../types';

const DOCUMENTATION = 'https://docs.github.com/rest';

export function ok<T>(body: T): ForgeResponse {
  return { status: 200, body };
}

export function created<T>(body: T): ForgeResponse {
  return { status: 201, body };
}

/** An error response in GitHub's format. */
export function refuse(status: number, message: string): ForgeResponse {
  const body: Schemas['basic-error'] = {
    message,
    documentation_url: DOCUMENTATION,
    status: String(status),
  };
  return { status, body };
}

export function notFound(): ForgeResponse {
  return refuse(404, 'Not Found');
}

export function validationFailed(
  resource: string,
  message: string,
): ForgeResponse {
  const body: Schemas['validation-error'] = {
    message: 'Validation Failed',
    documentation_url: DOCUMENTATION,
    errors: [{ resource, code: 'custom', message }],
  };
  return { status: 422, body };
}

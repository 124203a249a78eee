import { BasicError } from './github';

export interface Answer {
  status: number;
  body?: unknown;
  headers?: Record<string, string>;
}

export function ok(body: unknown): Answer {
  return { status: 200, body };
}

export function pageOf<T>(
  all: T[],
  { per_page: size = 30, page = 1 }: { per_page?: number; page?: number },
): T[] {
  return all.slice((page - 1) * size, page * size);
}

export function refuse(status: number, message: string): Answer {
  const body: BasicError = {
    message,
    documentation_url: 'https://docs.github.com/rest',
    status: String(status),
  };
  return { status, body };
}

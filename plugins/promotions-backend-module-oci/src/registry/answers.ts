import { OutboundResponse } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

// Messages never quote an answer: a proxy may repeat the credentials in it.

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Whatever the content type says: ECR sends JSON as `text/plain`. */
export function readJson<T>(
  response: OutboundResponse,
  schema: z.ZodType<T>,
  what: string,
): T {
  const { data } = schema.safeParse(parseJson(response.body));
  if (data === undefined) {
    throw notUnderstood(response, what);
  }
  return data;
}

export function notUnderstood({ body }: OutboundResponse, what: string): Error {
  const found = /^\s*</.test(body) ? 'a web page' : 'something else';
  return new Error(
    `The registry was asked for ${what} and answered with ${found}. Check the address, and that no proxy or sign-in page is in between.`,
  );
}

/** Says what a status means, and what to do. */
export function refusal(status: number, hasCredentials: boolean): Error {
  if (status === 401 || status === 403) {
    return new Error(
      hasCredentials
        ? `The registry refuses the credentials (${status}). Check the name of the repository, and ask an administrator whether the \`credentials\` of its grant are valid and may pull it.`
        : `The registry wants credentials (${status}). Check the name of the repository, or ask an administrator to add \`credentials\` to its grant.`,
    );
  }
  return new Error(
    status === 404
      ? 'The registry has no such repository (404). Check its name, or push the first version.'
      : `The registry answered with status ${status}. It is asked again.`,
  );
}

const MINUTE = 60_000;

/** How long a registry wants to be left alone; at most an hour. */
export function pauseOf({
  status,
  headers,
}: OutboundResponse): number | undefined {
  const after = headers['retry-after'];
  if (status !== 429 && !(status === 503 && after)) {
    return undefined;
  }
  const ms = /^\d+$/.test(after)
    ? Number(after) * 1000
    : Date.parse(after) - Date.now();
  return Number.isNaN(ms) ? MINUTE : Math.min(Math.max(ms, 1000), 60 * MINUTE);
}

/** Where tokens are to be had, if one of the challenges says so. */
export function tokenService(header = ''): URL | undefined {
  const [, bearer = ''] = /(?:^|,)\s*Bearer\s(.*)/i.exec(header) ?? [];
  const parameter = (name: string) => {
    const found = new RegExp(
      `(?:^|[\\s,])${name}=(?:"([^"]*)"|([^\\s,]*))`,
      'i',
    ).exec(bearer);
    return found?.[1] ?? found?.[2] ?? '';
  };
  if (!URL.canParse(parameter('realm'))) {
    return undefined;
  }
  const url = new URL(parameter('realm'));
  for (const name of ['service', 'scope'].filter(parameter)) {
    url.searchParams.set(name, parameter(name));
  }
  return url;
}

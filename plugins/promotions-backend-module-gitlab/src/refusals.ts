import {
  OutboundResponse,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

const texts = z.union([
  z.string(),
  z.array(z.string()).transform(all => all.join(', ')),
]);

const byField = z.record(z.string(), texts).transform(fields =>
  Object.entries(fields)
    .map(([field, text]) => `${field}: ${text}`)
    .join('; '),
);

const refusalSchema = z.object({
  message: z.union([texts, byField]).optional(),
  error: z.string().optional(),
  error_description: z.string().optional(),
});

/** What an answer says for people. */
export function refusalText(body: unknown): string {
  const said = refusalSchema.safeParse(body).data;
  return said?.message ?? said?.error_description ?? said?.error ?? '';
}

/** GitLab still lets a project be read by its old path, but not changed. */
export function hasMoved(told: string): boolean {
  return told.includes('moved projects');
}

/** An answer that is none to what was asked, in plain words. */
export function refusalOf(
  { status }: OutboundResponse,
  repository: string,
  told: string,
): Error {
  const says = told && ` GitLab says: ${told}`;
  if (status === 405 && hasMoved(told)) {
    return new TerminalError(`${repository} has moved. Use its new address.`);
  }
  switch (status) {
    case 401:
      return new TerminalError(
        `GitLab does not accept the credentials for ${repository}. Ask an administrator to renew them.${says}`,
      );
    case 403:
      return new TerminalError(
        `The credentials for ${repository} do not allow this. Ask an administrator for a token with the scope \`api\`, at least the role Developer, and access to what is protected.${says}`,
      );
    case 404:
      return new TerminalError(
        `${repository} or what was asked for does not exist, or the credentials have no access to it. Check the address, and \`baseUrl\` of the integration.${says}`,
      );
    case 400:
    case 422:
      return new TerminalError(
        `GitLab rejected the request for ${repository}.${says}`,
      );
    default:
      return new Error(
        `GitLab answered ${status} about ${repository}. Try again later.${says}`,
      );
  }
}

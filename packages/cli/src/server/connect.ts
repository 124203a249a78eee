import { PromotionsClient } from '@promotions/backstage-plugin-promotions-common';
import { CliError } from '../exitCodes';
import { Io } from '../io';
import { createFetch } from './createFetch';
import { ServerOptions } from './options';
import { RetryOptions, withRetries } from './withRetries';

export type { ServerOptions };

const API_PATH = '/api/promotions';

/** Whether the options or the environment name a server. */
export function hasServer(options: ServerOptions, io: Io): boolean {
  return Boolean(options.url || io.env.PROMOTIONS_URL);
}

/**
 * Creates a client. Its methods throw a `CliError` for every failure, except
 * that a refused promotion throws a `PromotionRefusedError`.
 */
export function connect(
  options: ServerOptions,
  io: Io,
  retry: RetryOptions = {},
): PromotionsClient {
  const baseUrl = apiUrl(options.url || io.env.PROMOTIONS_URL);
  const token = (options.token || io.env.PROMOTIONS_TOKEN)?.trim();
  // fetch would quote an invalid header value in its error.
  if (token && /[^!-~]/.test(token)) {
    throw new CliError(
      'usage',
      'The token contains white space or a non-ASCII character. Set only the token, without "Bearer".',
    );
  }
  return new PromotionsClient({
    discoveryApi: { getBaseUrl: async () => baseUrl },
    fetchApi: { fetch: withRetries(createFetch(io, token), io, retry) },
    token,
  });
}

function apiUrl(text: string | undefined): string {
  if (!text) {
    throw new CliError(
      'usage',
      'No server is set. Set PROMOTIONS_URL or --url to the URL of the Backstage backend.',
    );
  }
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (
    !url ||
    !/^https?:$/.test(url.protocol) ||
    url.username + url.password + url.search
  ) {
    throw new CliError(
      'usage',
      'Invalid server URL. Use the form https://backstage.example.com, without credentials or a query.',
    );
  }
  const base = url.origin + url.pathname.replace(/\/+$/, '');
  return base.endsWith(API_PATH) ? base : base + API_PATH;
}

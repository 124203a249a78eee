import { OutboundResponse } from './outbound';

/**
 * The forge-specific behavior of a REST API.
 *
 * @public
 */
export interface ForgeDialect {
  /** Display name, such as `GitHub`. */
  name: string;
  /** The supported credentials, for error messages, such as `a token`. */
  credentials: string;
  headers: Record<string, string>;
  /** The authentication scheme. Defaults to `Bearer`. */
  scheme?: 'Basic' | 'Bearer';
  /** Whether the response indicates a rate limit. */
  isBusy(response: OutboundResponse): boolean;
  /** Extracts the error message from a parsed response body. */
  textOf(body: unknown): string;
  /** Creates the error for an unexpected response. */
  refusalOf(
    response: OutboundResponse,
    repository: string,
    errorText: string,
  ): Error;
}

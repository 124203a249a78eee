import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { validateHeaderName, validateHeaderValue } from 'node:http';

/** Transport and routing headers, which callers cannot set. */
const RESERVED_HEADERS = new Set([
  'accept-encoding',
  'connection',
  'content-length',
  'expect',
  'host',
  'http2-settings',
  'keep-alive',
  'proxy-authenticate',
  'proxy-authorization',
  'proxy-connection',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
]);

const METHODS = new Set([
  'DELETE',
  'GET',
  'HEAD',
  'OPTIONS',
  'PATCH',
  'POST',
  'PUT',
]);

/** @throws TerminalError if the method is not supported */
export function checkMethod(method: string): string {
  const name = method.toUpperCase();
  if (!METHODS.has(name)) {
    throw new TerminalError(
      `Unsupported method ${method.slice(0, 30)}. Use one of ${[
        ...METHODS,
      ].join(', ')}.`,
    );
  }
  return name;
}

/** @throws TerminalError if a header is reserved or invalid */
export function checkHeaders(
  headers: Record<string, string>,
): Record<string, string> {
  const checked: Record<string, string> = {
    'user-agent': 'promotions-for-backstage',
    'accept-encoding': 'identity',
  };
  for (const [name, value] of Object.entries(headers)) {
    const lower = name.toLowerCase();
    if (RESERVED_HEADERS.has(lower)) {
      throw new TerminalError(`The header ${name} cannot be set. Remove it.`);
    }
    try {
      validateHeaderName(lower);
      validateHeaderValue(lower, value);
    } catch (error) {
      throw new TerminalError(
        `Invalid header ${JSON.stringify(name).slice(
          0,
          60,
        )}: its name or value contains characters that are not allowed.`,
        { cause: error },
      );
    }
    checked[lower] = value;
  }
  return checked;
}

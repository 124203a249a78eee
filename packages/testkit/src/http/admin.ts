import { IncomingMessage, ServerResponse } from 'node:http';
import { isCrossOrigin, isForm, readFields, sendJson, sendText } from './http';

/**
 * Performs an admin action, and returns a message that describes the result.
 */
export type AdminHandler = (
  action: string,
  fields: Record<string, unknown>,
) => Promise<string>;

/**
 * Handles an admin POST. Redirects a form submission, and returns JSON to other
 * clients.
 *
 * @param pageOf - returns the redirect target
 */
export async function handleAdmin(
  req: IncomingMessage,
  res: ServerResponse,
  action: string,
  {
    administer,
    pageOf,
  }: {
    administer: AdminHandler;
    pageOf: (fields: Record<string, unknown>) => string;
  },
): Promise<void> {
  if (isCrossOrigin(req)) {
    sendText(res, 403, 'Cross-origin requests are not allowed.\n');
    return;
  }
  const form = isForm(req);
  try {
    const fields = await readFields(req);
    const message = await administer(action, fields);
    if (form) {
      res.writeHead(303, { Location: pageOf(fields) }).end();
    } else {
      sendJson(res, 200, { message });
    }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    sendText(res, 400, `${message}\n`);
  }
}

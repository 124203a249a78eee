/** Error codes of a connection that the server closed. */
const LOST = ['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'];
const UNREACHABLE = [
  ...LOST,
  'EAI_AGAIN',
  'ECONNREFUSED',
  'ENOTFOUND',
  'ETIMEDOUT',
  'UND_ERR_CONNECT_TIMEOUT',
];

/** Maximum depth of the cause chain to inspect. */
const MAX_CAUSES = 10;

/**
 * Retries once if the connection was lost: Node.js may close an idle connection
 * just as a request is sent. Use only for requests without side effects.
 */
export async function retryOnLostConnection<T>(
  request: () => Promise<T>,
): Promise<T> {
  try {
    return await request();
  } catch (error) {
    if (!hasCode(error, LOST)) {
      throw error;
    }
    return request();
  }
}

/** Whether the host could not be reached or did not respond. */
export function isUnreachable(error: unknown): boolean {
  return hasCode(error, UNREACHABLE);
}

function hasCode(error: unknown, codes: string[]): boolean {
  let current = error as { code?: unknown; cause?: unknown } | undefined;
  for (let n = 0; current && n < MAX_CAUSES; n++) {
    if (typeof current.code === 'string' && codes.includes(current.code)) {
      return true;
    }
    current = current.cause as typeof current;
  }
  return false;
}

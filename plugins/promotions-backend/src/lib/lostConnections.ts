/** Whoever was asked has closed the connection, or never opened one. */
const LOST = ['ECONNRESET', 'EPIPE', 'UND_ERR_SOCKET'];
const UNREACHABLE = [
  ...LOST,
  'EAI_AGAIN',
  'ECONNREFUSED',
  'ENOTFOUND',
  'ETIMEDOUT',
  'UND_ERR_CONNECT_TIMEOUT',
];

/** Errors that are looked at, however many are wrapped in each other. */
const MAX_CAUSES = 10;

/**
 * Asks once more where the connection was lost: Node.js closes one that has
 * been idle for some seconds, perhaps just as the next question is sent. Only
 * for what changes nothing.
 */
export async function askAgain<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    if (!hasCode(error, LOST)) {
      throw error;
    }
    return ask();
  }
}

/** Whether somebody could not be reached, or did not answer. */
export function isUnreachable(error: unknown): boolean {
  return hasCode(error, UNREACHABLE);
}

function hasCode(error: unknown, codes: string[]): boolean {
  let each = error as { code?: unknown; cause?: unknown } | undefined;
  for (let n = 0; each && n < MAX_CAUSES; n++) {
    if (typeof each.code === 'string' && codes.includes(each.code)) {
      return true;
    }
    each = each.cause as typeof each;
  }
  return false;
}

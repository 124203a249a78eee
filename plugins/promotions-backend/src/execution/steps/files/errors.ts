import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

/** Prefixes a terminal error of the callback with the path of the file. */
export async function withPathInErrors<T>(
  path: string,
  run: () => T | Promise<T>,
): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw error instanceof TerminalError
      ? new TerminalError(`${path}: ${error.message}`, { cause: error })
      : error;
  }
}

/** Formats an offset as `at line 3, column 7`, counting from 1. */
export function formatPosition(text: string, offset: number): string {
  const before = text.slice(0, offset).replace(/^\uFEFF/, '');
  const line = before.split('\n').length;
  return `at line ${line}, column ${before.length - before.lastIndexOf('\n')}`;
}

import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

/** What is wrong within a file, with the path of the file before it. */
export async function within<T>(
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

/** `in line 3, column 7`, as an editor counts. */
export function placeOf(text: string, offset: number): string {
  const before = text.slice(0, offset).replace(/^\uFEFF/, '');
  const line = before.split('\n').length;
  return `in line ${line}, column ${before.length - before.lastIndexOf('\n')}`;
}

import { execFile } from 'node:child_process';
import path from 'node:path';
import { TestDatabase } from '@promotions/testkit/databases';
import { isCliCommands } from './cli';
import { isPackageCommands } from './commands';
import { Block, nameOf, readPages } from './pages';
import { createDocumentedApi, serve } from './server';

/** The address of Backstage in the documentation. */
const EXAMPLE_URL = 'https://backstage.example.com';

/** Shell functions that take the place of the programs. */
const STAND_INS = ['curl', 'openssl']
  .map(name => `${name}() { "$NODE" "$STAND_INS" ${name} "$@"; }\n`)
  .join('');

/** Whether the block sends a request to Backstage. */
export function isRequest(block: Block): boolean {
  return (
    block.text.includes(EXAMPLE_URL) &&
    !isCliCommands(block) &&
    !isPackageCommands(block)
  );
}

/** The shell examples that send a request, each with a name for its test. */
export function requestExamples(): Array<[string, Block]> {
  return readPages()
    .flatMap(page => page.blocks)
    .filter(block => block.language === 'sh' && isRequest(block))
    .map(block => [nameOf(block), block]);
}

/** Runs an example against the test API, and returns what it printed. */
export async function runExample(
  { page, text }: Block,
  database: TestDatabase,
  programs: 'real' | 'stand-in',
): Promise<string> {
  const api = await createDocumentedApi(database, page);
  api.setNow(new Date());
  const { url, environment, close } = await serve(api);
  try {
    const script = text.replaceAll(EXAMPLE_URL, url);
    return await runShell(
      programs === 'real' ? script : STAND_INS + script,
      environment,
    );
  } finally {
    await close();
  }
}

function runShell(
  script: string,
  environment: Record<string, string>,
): Promise<string> {
  const env = {
    PATH: process.env.PATH,
    NO_PROXY: '*',
    NODE: process.execPath,
    STAND_INS: path.join(__dirname, 'standIns.mjs'),
    ...environment,
  };
  return new Promise((resolve, reject) => {
    execFile(
      'sh',
      ['-euc', script],
      { env, timeout: 25_000 },
      (error, stdout) =>
        error
          ? reject(new Error(`${error.message}\n${stdout}`))
          : resolve(stdout),
    );
  });
}

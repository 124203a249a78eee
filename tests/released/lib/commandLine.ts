import { mockCredentials } from '@backstage/backend-test-utils';
import { createRequire } from 'node:module';
import path from 'node:path';
import { ROOT } from '../../docs/lib/pages';

/** A call with `--json`, and its result without the values that vary. */
export interface CommandResult {
  line: string;
  stdin?: string;
  code: number;
  /** The printed JSON values. `logs` prints several. */
  output: unknown[];
}

export type CommandCall = Pick<CommandResult, 'line' | 'stdin'>;

// The package exports no modules.
const fromCli = createRequire(path.join(ROOT, 'packages/cli/src/main.ts'));

const PROSE = /^(message|summary|text|description|action|title|hint|alias)$/;
const ULID = /\b[\dA-HJKMNP-TV-Z]{26}\b/g;
const TIME = /\d{4}-\d\d-\d\dT[\d:.]+Z/g;
const DIGEST = /\b[\da-f]{64}\b/g;
const REVISION = /"revision": \d+/g;

/** Runs the calls in order, against a new backend with the pipeline `shop`. */
export async function runCommands(
  calls: CommandCall[],
): Promise<CommandResult[]> {
  const { startCliBackend } = fromCli('./__testUtils__/cliBackend');
  const { backend, run } = await startCliBackend(['shop']);
  const env = {
    PROMOTIONS_TOKEN: mockCredentials.user.token('user:default/rita'),
  };
  const results: CommandResult[] = [];
  try {
    for (const { line, stdin } of calls) {
      const asUser = line.startsWith('approve');
      const { code, stdout } = await run(`${line} --json`, {
        stdin,
        ...(asUser && { env }),
      });
      results.push({ line, stdin, code, output: parseOutput(stdout) });
    }
  } finally {
    await backend.stop();
  }
  return results;
}

function parseOutput(stdout: string): unknown[] {
  return stdout
    .replace(ULID, '<id>')
    .replace(TIME, '<time>')
    .replace(DIGEST, '<digest>')
    .replace(REVISION, '"revision": 0')
    .split(/^(?=\{)/m)
    .filter(Boolean)
    .map(text =>
      JSON.parse(text, (key, value) =>
        PROSE.test(key) && typeof value === 'string' ? '<text>' : value,
      ),
    );
}

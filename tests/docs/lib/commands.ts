import fs from 'node:fs';
import path from 'node:path';
import { Block, ROOT } from './pages';

const BUILT_IN = ['config', 'install'];

/** Whether the block has only npm and Yarn commands. */
export function isPackageCommands({ text }: Block): boolean {
  return commandsOf(text).every(line =>
    /^(npm|yarn) (?!promotions )/.test(line),
  );
}

/**
 * Checks that the scripts, programs, packages and test stages that a block
 * names exist.
 *
 * @throws Error that names the first one that is missing
 */
export function checkCommands({ text }: Block) {
  for (const line of commandsOf(text)) {
    const [program, ...args] = line.split(/\s+/);
    const rest = args[0] === '--cwd' ? args.slice(2) : args;
    if (args[0] === '--cwd') {
      assertFound(exists(args[1]), args[1]);
    }
    if (program === 'yarn' && rest[0] === 'add') {
      rest.slice(1).forEach(name => assertFound(isInstalled(name), name));
    } else if (program !== 'yarn' || !BUILT_IN.includes(rest[0])) {
      const [script, ...more] = rest[0] === 'run' ? rest.slice(1) : rest;
      const isProgram =
        program === 'yarn' && exists(`node_modules/.bin/${script}`);
      assertFound(isProgram || Object.hasOwn(rootScripts(), script), line);
      if (script === 'test') {
        more.slice(1).forEach(name => assertFound(isTestArgument(name), name));
      }
    }
  }
}

/** One command per item, without comments and environment variables. */
function commandsOf(text: string): string[] {
  return text
    .replace(/\\\n\s*/g, ' ')
    .split('\n')
    .map(line => line.replace(/(^|\s)#.*/, '').trim())
    .map(line => line.replace(/^([A-Z_]+=\S*\s+)+/, ''))
    .filter(line => line !== '');
}

function rootScripts(): Record<string, string> {
  return JSON.parse(read('package.json')).scripts;
}

/** @param spec - a package name, optionally with a version */
function isInstalled(spec: string): boolean {
  return exists(`node_modules/${spec.replace(/(.)@.*$/, '$1')}/package.json`);
}

/** Whether the name is a path, or a stage or flag of the test scripts. */
function isTestArgument(name: string): boolean {
  return (
    exists(name) ||
    fs
      .globSync('scripts/**/*.mjs', { cwd: ROOT })
      .some(file => read(file).includes(`'${name}'`))
  );
}

function exists(file: string): boolean {
  return fs.existsSync(path.join(ROOT, file));
}

function read(file: string): string {
  return fs.readFileSync(path.join(ROOT, file), 'utf8');
}

function assertFound(found: boolean, what: string) {
  if (!found) {
    throw new Error(`Not found: ${what}`);
  }
}

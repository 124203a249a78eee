// yarn bench <name> [arguments]: runs bench/<name>.ts with the arguments.
import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fromRoot } from './lib/root.mjs';

const names = readdirSync(fromRoot('bench'))
  .filter(file => file.endsWith('.ts') && !file.endsWith('.test.ts'))
  .map(file => file.slice(0, -'.ts'.length));
const [name] = process.argv.slice(2);

if (!names.includes(name)) {
  if (name) {
    console.error(`Unknown benchmark "${name}".`);
  }
  console.error('Usage: yarn bench <name> [arguments]');
  console.error(`Benchmarks: ${names.join(', ')}`);
  process.exit(2);
}

// In this process, so that signals and profiler flags reach the benchmark.
const file = fromRoot(`bench/${name}.ts`);
process.argv.splice(1, 2, file);
createRequire(import.meta.url)(file);

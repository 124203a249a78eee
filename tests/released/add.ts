/*
 * yarn released <version>: writes what the project offers now, and what its
 * documentation and its demo have people write, into a folder of that name.
 */
import fs from 'node:fs';
import path from 'node:path';
import { documentedRegistry } from '../docs/lib/registry';
import { readDocuments } from './lib/documents';
import { inLines } from './lib/inLines';
import { readSurface } from './lib/surface';

async function add(version?: string) {
  if (!version || !/^\w[\w.-]*$/.test(version)) {
    throw new Error('Name the version: yarn released 1.2.0');
  }
  const folder = path.join(__dirname, version);
  if (fs.existsSync(path.join(folder, 'surface.json'))) {
    throw new Error(`${version} is there, and what was released stays.`);
  }
  fs.mkdirSync(folder, { recursive: true });
  const write = (name: string, value: unknown) =>
    fs.writeFileSync(path.join(folder, name), `${inLines(value)}\n`);
  write('surface.json', await readSurface());
  write('documents.json', readDocuments(await documentedRegistry()));
}

add(process.argv[2]).then(
  () => process.exit(),
  (error: Error) => {
    process.stderr.write(`${error.message}\n`);
    process.exit(1);
  },
);

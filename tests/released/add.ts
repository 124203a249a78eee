/*
 * yarn released <version>: records the documents of the manual and the demo,
 * the results of commands, and the demo's data in a folder of that name.
 */
import { fn } from 'jest-mock';
import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from '../docs/lib/pages';
import { documentedRegistry } from '../docs/lib/registry';
import { runCommands } from './lib/commandLine';
import { readDocuments } from './lib/documents';
import { toDiffableJson } from './lib/diffableJson';
import { COMMANDS } from './record/commands';
import { recordStored } from './record/recordStored';

// Backstage's mock services call jest.fn().
Object.assign(globalThis, { jest: { fn } });

async function add(version?: string) {
  if (!version || !/^\w[\w.-]*$/.test(version)) {
    throw new Error('Usage: yarn released <version>');
  }
  const folder = path.join(__dirname, version);
  if (fs.existsSync(folder)) {
    throw new Error(`${version} already exists. Choose another name.`);
  }
  const dataDir = process.env.PROMOTIONS_DATA ?? path.join(ROOT, '.demo');
  const database = path.resolve(dataDir, 'db/promotions.sqlite');
  if (!fs.existsSync(database)) {
    throw new Error(`${database} does not exist. Run npm start first.`);
  }

  const registry = await documentedRegistry();
  const stored = await recordStored(database, registry);
  const files = {
    'documents.json': `${toDiffableJson(readDocuments(registry))}\n`,
    'commands.json': `${toDiffableJson(await runCommands(COMMANDS))}\n`,
    'stored.json': JSON.stringify(stored),
  };
  fs.mkdirSync(folder);
  for (const [name, content] of Object.entries(files)) {
    fs.writeFileSync(
      path.join(folder, `${name}.gz`),
      gzipSync(content, { level: 9 }),
    );
  }
  const empty = Object.keys(stored.rows).filter(
    table => stored.rows[table].length === 0,
  );
  process.stdout.write(
    `Recorded ${version}. Tables without rows: ${empty.join(', ') || 'none'}\n`,
  );
}

add(process.argv[2]).then(
  () => process.exit(),
  (error: Error) => {
    process.stderr.write(`${error.message}\n`);
    process.exit(1);
  },
);

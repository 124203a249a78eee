import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { readPage, ROOT } from './lib/pages';

const rows = readPage('docs/operations/guarantees.md')
  .text.split('\n')
  .filter(line => line.startsWith('| '))
  .slice(2)
  .map(line => line.split(/\s*\|\s*/).slice(1, 3));

const testFiles = execFileSync('git', ['ls-files', '*.test.ts'], {
  cwd: ROOT,
  encoding: 'utf8',
}).split('\n');

it.each(rows)('names an existing test for "%s"', (_guarantee, test) => {
  const [, name, title] = /^`(.+)`: "(.+)"$/.exec(test)!;
  const texts = testFiles
    .filter(file =>
      file.replace(/(\.integration)?\.test\.ts$/, '').endsWith(name),
    )
    .map(file => fs.readFileSync(path.join(ROOT, file), 'utf8'));

  expect(texts.filter(text => text.includes(title))).toHaveLength(1);
});

import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { readPage, ROOT } from './lib/pages';

const MAP = 'plugins/promotions-common/src/model/timelineData.ts';

/** Returns the keys of `TimelineData`, which exists only as a type. */
function timelineKinds(): string[] {
  const text = fs.readFileSync(path.join(ROOT, MAP), 'utf8');
  return ts
    .createSourceFile(MAP, text, ts.ScriptTarget.Latest)
    .statements.filter(ts.isInterfaceDeclaration)
    .filter(({ name }) => name.text === 'TimelineData')
    .flatMap(({ members }) => [...members])
    .map(({ name }) => (name as ts.StringLiteral).text);
}

it('lists every kind of published event in the reference', () => {
  const { text } = readPage('docs/reference/runtime.md');
  const [section] = text.split('## Events for other plugins')[1].split('\n## ');
  const listed = [...section.matchAll(/^\| `(\w+)` +\|(.*)\|$/gm)].flatMap(
    ([, subject, names]) =>
      [...names.matchAll(/`(\w+)`/g)].map(([, name]) => `${subject}.${name}`),
  );

  expect(listed).toContain('stage.verified');
  expect(listed.sort()).toEqual(timelineKinds().sort());
});

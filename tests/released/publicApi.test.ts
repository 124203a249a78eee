import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../docs/lib/pages';

const read = (file: string) =>
  fs.readFileSync(path.join(ROOT, 'plugins/promotions-common', file), 'utf8');

it('promotions-common exports exactly the names that its README lists', () => {
  const [, api] = read('README.md').split('\n## Public API\n');
  const lists = api.slice(api.indexOf('\n### '));
  const listed = [...lists.matchAll(/`(\w+)`/g)].map(([, name]) => name);
  const exported = [
    ...read('report.api.md').matchAll(
      /^export (?:class|const|function|interface|type) (\w+)/gm,
    ),
  ].map(([, name]) => name);

  expect([...new Set(exported)].sort()).toEqual(listed.sort());
});

import { someFreight } from '@promotions/testkit/snapshots';
import {
  freightContext,
  freightName,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { findQualifiers } from './qualifiers';

const repository = 'r.example.com/shop';
const image = (name: string, tag: string): Artifact => ({
  kind: 'image',
  name,
  repository,
  tag,
});
const chart = (version: string): Artifact => ({
  kind: 'chart',
  name: 'api',
  repository,
  version,
});
const source = (commit: string): Artifact => ({
  kind: 'commit',
  name: 'src',
  repository,
  commit,
});
const withApi = (id: string, ...others: Artifact[]) =>
  someFreight(id, { artifacts: [image('api', '1.0.0'), ...others] });

it.each([
  [
    [image('web', '7.0'), chart('2.0'), source('a')],
    [image('web', '7.1'), chart('2.0'), source('b')],
    { old: 'web 7.0', new: 'web 7.1' },
  ],
  [[chart('2.0')], [chart('2.1')], { old: 'chart 2.0', new: 'chart 2.1' }],
  [[source('a')], [source('b')], { old: 'src a', new: 'src b' }],
  [[], [source('b')], {}],
])('names what changed (%#)', (before, after, expected) => {
  const found = findQualifiers(withApi('new', ...after), [
    withApi('old', ...before),
  ]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

it('keeps earlier qualifiers, and ignores other origins', () => {
  const found = findQualifiers(withApi('new', chart('2.1')), [
    { ...withApi('old', chart('2.0')), qualifier: 'web 7.0' },
    { ...withApi('other', chart('1.0')), origin: 'other' },
  ]);
  expect([...found.keys()]).toEqual(['new']);
});

it('changes the name, but not `freight.version`', () => {
  const freight = { ...withApi('f1'), qualifier: 'web 7.1' };
  expect(freightName(freight)).toBe('1.0.0 (web 7.1, alias-f1)');
  expect(freightContext([freight]).version).toBe('1.0.0');
});

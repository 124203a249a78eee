import { aSnapshot, aStage, someFreight } from '@promotions/testkit/snapshots';
import { VersionField } from '../../model';
import { fieldChanges } from './fieldChanges';
import { versionsHeld } from './versionsHeld';

const [OLD, NEW, UNKNOWN] = [...'abc'].map(it => `sha256:${it.repeat(64)}`);
const version = (tag: string, digest?: string) =>
  someFreight(tag, {
    artifacts: [
      { kind: 'image', name: 'shop', repository: 'acme/shop', tag, digest },
    ],
  });
const freight = [
  version('1.1.0', NEW),
  version('1.0.0', OLD),
  version('0.9.0'),
  version('build-7'),
];

/** A list stands for separate tag and digest keys. */
type Value = string | Array<string | undefined>;
const fields = (value: Value): VersionField[] =>
  [value].flat().map((text, n) => ({
    path: 'values.yaml',
    key: ['image', ['tag', 'digest'][n]],
    value: text,
    origin: 'app',
  }));
const changes = (before: Value, after: Value) =>
  fieldChanges(fields(before), fields(after), freight);

describe('a version field', () => {
  it.each<[string, Value, Value]>([
    ['pinning', '1.1.0', `1.1.0@${NEW}`],
    ['pinning a version without a digest', 'build-7', `build-7@${UNKNOWN}`],
    ['pinning a derived tag', '1.1.0-alpine', `1.1.0-alpine@${UNKNOWN}`],
    ['unpinning', `1.1.0@${NEW}`, '1.1.0'],
    ['emptying a digest key', ['1.1.0', NEW], ['1.1.0', '']],
    ['dropping the tag', `1.1.0@${NEW}`, NEW],
    ['an alias beside the digest', `1.1.0@${NEW}`, `stable@${NEW}`],
    ['the commit tag of the same build', `1.1.0@${NEW}`, `sha-1a2b3c4@${NEW}`],
    ['mirroring', 'acme/shop:1.1.0', 'mirror.example.com/shop:1.1.0'],
    [
      'mirroring by digest',
      'acme/shop:1.1.0',
      `cache.example.com/store@${NEW}`,
    ],
  ])('is not changed by %s', (_, before, after) => {
    expect(changes(before, after)).toEqual([]);
  });

  it.each<[string, Value, Value, string | undefined]>([
    ['another tag', `1.1.0@${NEW}`, '1.0.0', undefined],
    ['another build', '1.1.0', `1.1.0@${UNKNOWN}`, undefined],
    ["another version's digest", '0.9.0', `0.9.0@${OLD}`, undefined],
    ['another image', 'acme/shop:1.1.0', 'acme/cart:1.1.0', undefined],
    [
      'removing a digest that overrode the tag',
      `1.0.0@${NEW}`,
      '1.0.0',
      undefined,
    ],
    ['the tag beside a digest', `1.1.0@${NEW}`, `1.0.0@${NEW}`, '1.0.0'],
    ['the tag beside a digest key', ['1.1.0', NEW], ['0.1.0', NEW], '0.1.0'],
  ])('is changed by %s', (_, before, after, ineffectiveTag) => {
    expect(changes(before, after)).toMatchObject([{ ineffectiveTag }]);
  });

  it.each<[Value, string]>([
    [`0.9.0@${OLD}`, '1.0.0'],
    [['1.0.0', NEW], '1.1.0'],
    [['1.0.0', undefined], '1.0.0'],
    [`build-7@${UNKNOWN}`, 'build-7'],
  ])('with %j holds %s', (value, id) => {
    const stage = aStage('dev');
    expect(
      versionsHeld(aSnapshot([stage], { freight }), stage, {
        fields: fields(value),
        written: [],
      }),
    ).toEqual({ freight: [id] });
  });
});

import {
  evaluateExpression,
  renderTemplate,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  translateInnerExpression,
  translateTemplate,
  withKargoType,
} from './template';
import { Scope } from './translate';
import { Untranslatable } from './Untranslatable';
import { path, toDocument } from './Value';
import { withVariables } from './variables';

const data = {
  tag: 'v1.4.2',
  count: 7,
  none: null,
  subject: 'Revert "a\\b"\n',
  'with-dash': 'dash',
  nested: { name: 'inner' },
  items: [
    { name: 'a', ready: true },
    { name: 'b', ready: false },
  ],
};
const base: Scope = {
  variable: name => (name === 'data' ? path('data') : undefined),
};
const scope = withVariables(base, [
  { name: 'quoted', template: '${{ quote(data.tag) }}' },
  { name: 'condition', template: 'data.absent == nil and data.count > 1' },
  { name: 'hosts', template: '["a", "b"]' },
]);
const translate = (template: string) =>
  toDocument(translateTemplate(template, scope));
const run = (template: string) => renderTemplate(translate(template), { data });

describe('a translated expression has the result that it has in Kargo', () => {
  it.each<[string, unknown]>([
    ['1 + data.count * 2', 15],
    ['(1 + data.count) * 2', 16],
    ['data.count - (3 - 1)', 5],
    ['data.count / 2', 3.5],
    ['7 / 2', 3.5],
    ['14 / (data.count * 4)', 0.5],
    ['data.count > .5', true],
    ['data.count < 1e20', true],
    ['1 < data.count <= 7', true],
    ['1 < data.count < 9 < 8', false],
    ['-data.count', -7],
    ['+data.count', 7],
    ['not data.items[1].ready and data.count > 1 or false', true],
    ["data['with-dash']", 'dash'],
    ['data.items[-1].name', 'b'],
    ['data.absent ?? "fallback"', 'fallback'],
    ['data.none ?? data.absent ?? data.tag', 'v1.4.2'],
    ['data.absent?.deep.deeper ?? 3', 3],
    ['data.absent?.name', null],
    ['data.nested?.name', 'inner'],
    ['data.none?.name', null],
    ['data.count > 1 ? data.absent?.name : "x"', null],
    ['data.none ?? data.absent?.name', null],
    ['map(data.items, #?.absent)', [null, null]],
    ['"a" in data.absent', false],
    ['data.absent == data.none', true],
    ['data.absent != data.other', false],
    ['data.tag == data.absent', false],
    ['data.tag == data.tag', true],
    ['data.absent == "x"', false],
    ['data.absent != "x"', true],
    ['data.absent == nil', true],
    ['data.nested != nil', true],
    ['data.count > 9 ? "high" : data.count > 5 ? "medium" : "low"', 'medium'],
    ['if data.count > 9 { "high" } else { "low" }', 'low'],
    ['let next = data.count + 1; next * next', 64],
    ['data.tag | trimPrefix("v") | replace(".", "-") | upper()', '1-4-2'],
    ['trimSuffix(data.tag, ".2") + trimPrefix(data.tag, "x")', 'v1.4v1.4.2'],
    ['data.tag[1:4]', '1.4'],
    ['data.tag[:40]', 'v1.4.2'],
    ['last(split(data.tag, "."))', '2'],
    ['data.tag startsWith "v" && data.tag not contains "rc"', true],
    ['data.tag matches `^v\\d+\\.`', true],
    ['data.tag not in ["a", "b"]', true],
    ['join(map(filter(data.items, .ready), { #.name }), ",")', 'a'],
    ['all(data.items, .ready) || none(data.items, .name == "c")', true],
    ['find(data.items, .name == "c")?.ready ?? "unknown"', 'unknown'],
    ['count(data.items, .ready) + len(data.items)', 3],
    ['quote(data.count)', '7'],
    ['"tag: " + quote(data.tag)', 'tag: "v1.4.2"'],
    ['"\\101\\x42\\u0043\\U0001F600\\f"', 'ABC\u{1F600}\f'],
    ['semverDiff(data.tag, "2.0.0")', 'Major'],
    ['semverDiff(data.tag, "1.4.3")', 'Patch'],
    ['semverDiff(data.tag, "1.4.2-rc.1")', 'None'],
    ['semverDiff(data.tag, "1.4.2+build")', 'Metadata'],
    ['semverDiff(data.tag, "latest")', 'Incomparable'],
    ['semverParse(data.tag).IncMinor().String()', '1.5.0'],
    ['"it\'s \\"" + data.tag /* comment */', 'it\'s "v1.4.2'],
  ])('%s', (source, expected) => {
    expect(run(`\${{ ${source} }}`)).toEqual(expected);
  });

  it.each<[string, unknown]>([
    ['${{ data.tag }}-${{ data.count }}', 'v1.4.2-7'],
    ['"${{ data.count }}"', '7'],
    ['{"tag": ${{ quote(data.tag) }}}', '{"tag": "v1.4.2"}'],
    ['${% {"a": {"b": data.count}} %}', { a: { b: 7 } }],
    ['$${{ data.count }}', '$7'],
    ['$$${{ data.count }}', '$$7'],
    ['${{ "$" }}{{ a }} ${{ data.count }}', '${{ a }} 7'],
    ['a ${{ nil }}', 'a null'],
    ['[${{ quote(data.subject) }}]', JSON.stringify([data.subject])],
    ['[${{ toJSON("a\\"" + data.tag) }}]', '["a\\"v1.4.2"]'],
    ['a ${{ data.count > 9 ? quote(data.tag) : "b" }}', 'a b'],
    ['app:${{ vars.quoted }}', 'app:v1.4.2'],
  ])('%s', (template, expected) => {
    expect(run(template)).toEqual(expected);
  });
});

it.each<[string, unknown]>([
  ['${{ vars.condition }}', true],
  ['"${{ data.tag }}" == "v1.4.2"', true],
  ['upper("${{ data.tag }}")', 'V1.4.2'],
  ['data["with-${{ data["with-dash"] }}"]', 'dash'],
  ['data.count == ${{ data.count }}', true],
])('inserts results into the expression of a step: %s', (source, expected) => {
  const template = toDocument(translateInnerExpression(source, scope, base));
  const cel = String(renderTemplate(template, { data }));

  expect(evaluateExpression(cel, { data })).toEqual(expected);
});

it.each<[string, unknown]>([
  ['${{ vars.hosts }}', ['a', 'b']],
  ['${{ quote(vars.hosts) }}', '["a", "b"]'],
  ['${{ "[a]" }}', '[a]'],
  ['${{ "True" }}', true],
  ['${{ "tRUE" }}', 'tRUE'],
])('gives %s the type that it has in Kargo', (template, expected) => {
  const value = withKargoType(translateTemplate(template, scope));

  expect(toDocument(value)).toEqual(expected);
});

it('translates each branch of a chain of conditions once', () => {
  const variable = jest.fn(() => undefined);
  const template = `\${{ ${'false ? 1 : '.repeat(10)}other }}`;

  expect(() => translateTemplate(template, { variable })).toThrow('`other`');
  expect(variable).toHaveBeenCalledTimes(1);
});

it('writes a concatenation as a template', () => {
  expect(translate('${{ "app:" + data.tag }}')).toBe('app:${{ data.tag }}');
});

it.each([
  ['${{ now() }}', '`now()` has no equivalent.'],
  ['${{ constructor(1) }}', '`constructor()` has no equivalent.'],
  ['${{ other.name }}', '`other` has no equivalent.'],
  ['${{ trim(data.tag, "v") }}', 'with 2 arguments'],
  ['${{ data.tag + }}', 'Invalid expression: unexpected end.'],
  ['${{ data.tag matches "v\\d" }}', 'unknown escape `\\d`'],
  ['${{ 9007199254740993 }}', 'invalid or too large'],
  ['${{ 1e999 }}', 'invalid or too large'],
  [`\${{ data${'.a'.repeat(4990)} }}`, 'The expression '],
  ['${{ data.tag', 'has no closing'],
  [`\${{ ${'('.repeat(999)} }}`, 'levels deep'],
])('rejects invalid input %#', (template, message) => {
  expect(() => translate(template)).toThrow(Untranslatable);
  expect(() => translate(template)).toThrow(message);
});

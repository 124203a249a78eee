import { parseKey } from '../files/keyPath';
import { Value } from '../files/value';
import { editJson } from './editJson';

const set = (text: string, key: string, value: Value, create = false) =>
  editJson(text, [{ key: parseKey(key), value, create }]);

/** Deliberately irregular formatting, which must be preserved. */
const irregular = `// Of the service
{
    "image" : { "repository":"ghcr.io/podinfo",   "tag": "6.0.0" },
    "list": [ 1,  2,3 ],
    "big": 12345678901234567890, /* all digits */
    "float": 1.0,
    "example.com/name": null,
    "containers": [
      {"name": "app", "image": "a:1"},
      { "name": "side" },
    ]
}
`;

describe('editJson', () => {
  it.each<[string, Value, string, string]>([
    ['image.tag', '6.1.0', '"6.0.0"', '"6.1.0"'],
    ['image.tag', 'a "b"\n', '"6.0.0"', '"a \\"b\\"\\n"'],
    ['image.tag', 7, '"6.0.0"', '7'],
    ['image.tag', null, '"6.0.0"', 'null'],
    ['list[1]', 7, '2,3', '7,3'],
    ['list.2', true, '2,3', '2,true'],
    ['"example.com/name"', 'x', 'null', '"x"'],
    ['containers[0].image', 'a:2', '"a:1"', '"a:2"'],
    ['big', 5, '12345678901234567890', '5'],
  ])('%s = %j changes nothing else', async (key, value, old, expected) => {
    expect(irregular.split(old)).toHaveLength(2);
    expect(await set(irregular, key, value)).toBe(
      irregular.replace(old, () => expected),
    );
  });

  it.each<[string, Value]>([
    ['image.tag', '6.0.0'],
    ['float', 1],
    ['list', [1, 2, 3]],
    ['containers[1]', { name: 'side' }],
  ])('%s = %j is a no-op', async (key, value) => {
    expect(await set(irregular, key, value)).toBe(irregular);
  });

  it.each<[string, string, Value, string]>([
    ['{}', 'a', 1, '{\n  "a": 1\n}'],
    ['{\n\t"a": 1\n}\n', 'b', 'x', '{\n\t"a": 1,\n\t"b": "x"\n}\n'],
    [
      '{\n    "a": {}\n}',
      'a.b.c[0]',
      true,
      '{\n    "a": {\n        "b": {\n            "c": [\n                true\n            ]\n        }\n    }\n}',
    ],
    ['{"a": [1]}', 'a[1]', 2, '{"a": [1, 2]}'],
    ['{"a":[1,2],"b":{}}', 'b.c', 'x', '{"a":[1,2],"b":{"c":"x"}}'],
    [
      '{\n\t"a": [ 1 ], // one\n\t"b": [\n\t\t1 // last\n\t],\n}',
      'b[1]',
      { c: [2] },
      '{\n\t"a": [ 1 ], // one\n\t"b": [\n\t\t1, // last\n\t\t{\n\t\t\t"c": [\n\t\t\t\t2\n\t\t\t]\n\t\t}\n\t],\n}',
    ],
    ['\uFEFF{ "a": 1 }', 'b', 2, '\uFEFF{ "a": 1, "b": 2 }'],
    ['{\r\n  "a": 1\r\n}\r\n', 'b', 2, '{\r\n  "a": 1,\r\n  "b": 2\r\n}\r\n'],
  ])('creates in %j the key %s', async (text, key, value, expected) => {
    const result = await set(text, key, value, true);
    expect(result).toBe(expected);
  });

  it.each<[string, string, string]>([
    [
      irregular,
      'image.tagg',
      "Key 'image.tagg' not found. 'image' has repository, tag. Correct the key, or set 'create: true' to add it.",
    ],
    [irregular, 'list[3]', "Key 'list[3]' not found. 'list' has 3 elements."],
    [
      irregular,
      'imagee',
      "Key 'imagee' not found. The file has image, list, big,",
    ],
    [irregular, 'list.x', "'list' is a list. Select an element by index"],
    [irregular, 'image[0]', "'image' is not a list and has no element [0]."],
    [irregular, 'float.x', "'float' is a scalar and has no key 'x'"],
    [
      '{\n  "a": 1,\n  "a": 2\n}',
      'a',
      "'the document' has a duplicate key 'a' at line 3, column 8.",
    ],
    ['{\n  "a": \n}', 'a', 'Invalid JSON: value expected at line 3, column 1.'],
    ['', 'a', 'Invalid JSON: value expected at line 1, column 1.'],
    ['{"a": 1} x', 'a', 'at line 1, column 10.'],
  ])('rejects in %j the key %s: %s', async (text, key, message) => {
    await expect(set(text, key, 'x')).rejects.toThrow(message);
  });

  it.each([
    ['{"a": [1]}', 'a[2]', 'The list has 1 elements, so the next index is [1]'],
    ['{}', 'a[1]', 'A new list must start at [0]'],
  ])('does not leave a gap in %s for %s', async (text, key, message) => {
    await expect(set(text, key, 'x', true)).rejects.toThrow(message);
  });
});

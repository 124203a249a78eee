import { parse } from 'jsonc-parser';
import { changedLines } from '../__testUtils__/changedLines';
import { Random } from '../__testUtils__/random';
import { parseKey } from '../files/keyPath';
import { Value } from '../files/value';
import { editJson } from './editJson';

const FILES = 300;

const VALUES: Value[] = [
  'v2',
  '1.10',
  'a "b"',
  'several\nlines',
  true,
  null,
  5,
  [],
  {},
  [1, 'no'],
  { a: { 'b.c': [{}] } },
];
const WHITESPACE = ['', '', ' ', '\n', '\n\t ', ' /* , */ ', ' // ]\n  '];

interface Place {
  key: string;
  /** The collection's content. Undefined for a scalar. */
  members?: Value;
  start: number;
  end: number;
  set(value: Value): void;
}

/** Generates JSON with random whitespace and comments. */
class AnyJson {
  text: string;
  root: Value = null;
  readonly places: Place[] = [];

  constructor(private readonly random: Random) {
    this.text = random.pick(['', '', '\uFEFF', '// top\n']);
    const set = (value: Value) => {
      this.root = value;
    };
    set(this.write('', set, 0));
    this.text += random.pick(['', '\n', '\r\n']);
  }

  private write(key: string, set: Place['set'], depth: number): Value {
    const start = this.text.length;
    const kind = depth === 0 ? 0 : this.random.below(depth > 3 ? 3 : 6) + 1;
    const isMap = kind % 2 === 0;
    const value =
      kind === 0 || kind > 3
        ? this.collection(key, isMap, depth)
        : this.plain();
    const members =
      typeof value === 'object' && value !== null ? value : undefined;
    this.places.push({ key, members, start, end: this.text.length, set });
    return value;
  }

  private plain(): Value {
    const value = this.random.pick(['x', '1.0', 'a, b', 7, -1.5, null, false]);
    this.text += JSON.stringify(value);
    return value;
  }

  private blank() {
    this.text += this.random.pick(WHITESPACE);
  }

  private collection(key: string, isMap: boolean, depth: number): Value {
    const value: any = isMap ? {} : [];
    this.text += isMap ? '{' : '[';
    const count = this.random.below(4);
    for (let index = 0; index < count; index++) {
      this.text += index > 0 ? ',' : '';
      this.blank();
      const name = isMap ? `k.${index}` : index;
      const inner = isMap ? `${key}${key && '.'}"${name}"` : `${key}[${index}]`;
      if (isMap) {
        this.text += `"${name}"`;
        this.blank();
        this.text += ':';
        this.blank();
      }
      const set = (member: Value) => {
        value[name] = member;
      };
      set(this.write(inner, set, depth + 1));
      this.blank();
    }
    this.text += this.random.once(6) && count > 0 ? ',' : '';
    this.blank();
    this.text += isMap ? '}' : ']';
    return value;
  }
}

const readAgain = (text: string) => {
  const errors: unknown[] = [];
  const value = parse(text.replace('\uFEFF', ''), errors as any, {
    allowTrailingComma: true,
  });
  return errors.length > 0 ? errors : value;
};

const files = Array.from({ length: FILES }, (_, seed) => {
  const random = new Random(seed);
  return { random, seed };
});

describe('editJson on random files', () => {
  it('sets a value and changes nothing else', async () => {
    for (const { random } of files) {
      const file = new AnyJson(random);
      const place = random.pick(file.places.slice(0, -1)) ?? file.places[0];
      const value = random.pick(VALUES);
      const key = place.key || '"k.0"';
      const after = await editJson(file.text, [
        { key: parseKey(key), value, create: true },
      ]);
      const [from, to] = place.key
        ? [place.start, place.end]
        : [place.start + 1, place.end - 1];
      place.set(
        place.key ? value : { ...(place.members as object), 'k.0': value },
      );
      const details = { key, value, before: file.text, after };
      const rest = file.text.slice(to);
      expect({
        ...details,
        read: readAgain(after),
        above: after.slice(0, from),
        below: after.slice(after.length - rest.length),
      }).toEqual({
        ...details,
        read: file.root,
        above: file.text.slice(0, from),
        below: rest,
      });
    }
  });

  it('adds a key and changes at most one line', async () => {
    for (const { random } of files) {
      const file = new AnyJson(random);
      const place = random.pick(file.places.filter(each => each.members));
      const value = random.pick(VALUES);
      const isList = Array.isArray(place.members);
      const name = isList ? (place.members as Value[]).length : 'new key';
      const last = isList ? `[${name}]` : `${place.key && '.'}"${name}"`;
      const key = `${place.key}${last}`;
      const after = await editJson(file.text, [
        { key: parseKey(key), value, create: true },
      ]);
      (place.members as any)[name] = value;
      const details = { key, value, before: file.text, after };
      expect({
        ...details,
        read: readAgain(after),
        isMinimal: changedLines(file.text, after) <= 1,
      }).toEqual({ ...details, read: file.root, isMinimal: true });
    }
  });
});

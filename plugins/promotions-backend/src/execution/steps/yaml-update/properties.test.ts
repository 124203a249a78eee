import { parse } from 'yaml';
import { parseKey } from '../files/keyPath';
import { AnyYaml, Place } from './__testUtils__/anyYaml';
import {
  add,
  Model,
  modelOf,
  read,
  replace,
  descendants,
} from './__testUtils__/model';
import { changedLines } from '../__testUtils__/changedLines';
import { Random } from '../__testUtils__/random';
import { editYaml } from '../yaml';
import { Value } from '../files/value';

const FILES = 300;

const VALUES: Value[] = [
  'v2',
  '1.10',
  'no',
  '',
  ' x',
  'a: b',
  '# x',
  'a, b',
  "it's",
  '0644',
  'several\nlines\n',
  'several\n\n  lines',
  '<<',
  '2026-01-10',
  '*a',
  true,
  null,
  5,
  1.5,
  [],
  {},
  [1, 'no'],
  { a: { 'b.c': '1.0' }, d: [] },
  [{ name: 'x', value: 'y: z' }, 'text\nof lines'],
];

async function errorOf(
  run: () => Promise<unknown>,
): Promise<string | undefined> {
  try {
    await run();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

const set = (text: string, key: string, value: Value, create = false) =>
  editYaml(text, [{ key: parseKey(key), value, create }]);

const readAgain = (text: string) =>
  parse(text.replace('\uFEFF', ''), { merge: true });

/**
 * Returns the range that may change: the value if old and new are inline,
 * otherwise the lines from its key to its end.
 */
function editedPlace(
  text: string,
  { start, end, inline }: Place,
  value: Value,
): [number, number] {
  if (inline && (typeof value !== 'object' || value === null)) {
    // An empty value includes the spaces after it.
    return [start, end + (start === end ? blankAt(text, end) : 0)];
  }
  const keyEnd = text.slice(0, start).trimEnd().length;
  const nextLine = text.indexOf('\n', inline ? end : end - 1) + 1;
  return [
    text.lastIndexOf('\n', keyEnd - 1) + 1,
    nextLine === 0 ? text.length : nextLine,
  ];
}

function blankAt(text: string, position: number): number {
  return /^ */.exec(text.slice(position))![0].length;
}

/** Whether the edit would remove an anchor that is used elsewhere. */
function isNeeded(place: Model, value: Value, root: Model): boolean {
  const isMap = 'members' in modelOf(value);
  const [, ...inner] = descendants(place);
  const lost = new Set(inner);
  const rest = descendants(root).filter(
    model => model !== place && !lost.has(model),
  );
  return rest.some(
    model =>
      ('alias' in model && lost.has(model.alias)) ||
      ('merges' in model &&
        model.merges.some(
          merge => lost.has(merge) || (merge === place && !isMap),
        )),
  );
}

interface Edit {
  file: AnyYaml;
  place: Place;
  value: Value;
  run(): Promise<string>;
}

const files = () =>
  Array.from({ length: FILES }, (_, seed) => ({
    file: new AnyYaml(seed),
    random: new Random(seed),
  }));

const edits = () =>
  files().map(({ file, random }): Edit => {
    const [place, value] = [random.pick(file.places), random.pick(VALUES)];
    return {
      file,
      place,
      value,
      run: () => set(file.text, place.key, value),
    };
  });
const isRefused = ({ file, place, value }: Edit) =>
  isNeeded(place.model, value, file.root);

describe('setting a value in random YAML files', () => {
  it('changes nothing else', async () => {
    for (const edit of edits().filter(each => !isRefused(each))) {
      const { file, place, value } = edit;
      const [from, to] = editedPlace(file.text, place, value);
      const rest = file.text.slice(to);
      replace(place.model, value);
      const after = await edit.run();
      const details = { key: place.key, value, before: file.text, after };
      expect({
        ...details,
        read: readAgain(after),
        above: after.slice(0, from),
        below: after.slice(after.length - rest.length),
      }).toEqual({
        ...details,
        read: read(file.root),
        above: file.text.slice(0, from),
        below: rest,
      });
    }
  });

  it('fails if an anchor in use would be lost', async () => {
    for (const { file, place, value, run } of edits().filter(isRefused)) {
      const details = { key: place.key, value, before: file.text };
      expect({ ...details, error: await errorOf(run) }).toEqual({
        ...details,
        error: expect.stringContaining('which is used elsewhere in the file'),
      });
    }
  });
});

describe('adding a key to random YAML files', () => {
  it('changes at most one line', async () => {
    const maps = files().flatMap(({ file, random }) => {
      const places = file.places.filter(({ model }) => 'members' in model);
      return places.length > 0
        ? [{ file, random, place: random.pick(places) }]
        : [];
    });
    for (const { file, random, place } of maps) {
      const value = random.pick(VALUES);
      const key = `${place.key}."new key"`;
      const after = await set(file.text, key, value, true);
      add(place.model, 'new key', value);
      const details = { key, value, before: file.text, after };
      expect({
        ...details,
        read: readAgain(after),
        isMinimal: changedLines(file.text, after) <= 1,
      }).toEqual({ ...details, read: read(file.root), isMinimal: true });
    }
  });
});

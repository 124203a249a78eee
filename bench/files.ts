/*
 * Measures setting a value in YAML and JSON files, and how long it stalls the
 * event loop. The peers are parsing and serializing the same file with the
 * `yaml` library and with `JSON`.
 *
 *   yarn bench files
 */
import { setImmediate, setTimeout } from 'node:timers/promises';
import { parse, parseAllDocuments } from 'yaml';
import {
  editJson,
  editYaml,
  parseKey,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { line, ms, ratio } from './lib/measure';

const KIB = 1024;

/** The benchmark fails if the event loop stalls for longer. */
const MAX_STALL_MS = 100;

const service = (n: number) => `service${n}:
  # The image
  image:
    repository: ghcr.io/shop/service${n}
    tag: "1.${n}.0"   # set by the release
  resources: { limits: { cpu: 100m, memory: 128Mi } }
  env:
    - name: GREETING
      value: 'hello'
  podAnnotations: {}
`;

/** A generator for one file layout, with the key to set. */
interface Shape {
  name: string;
  before?: string;
  part(n: number): string;
  after?: string;
  key(parts: number): string;
}

const VALUES: Shape = {
  name: 'values of services',
  part: service,
  key: parts => `service${Math.floor(parts / 2)}.image.tag`,
};

const SHAPES: Shape[] = [
  VALUES,
  {
    name: 'one list',
    part: n => `- item ${n}\n`,
    key: parts => `[${Math.floor(parts / 2)}]`,
  },
  {
    name: 'maps, 60 deep',
    part: n =>
      Array.from(
        { length: 60 },
        (_, depth) => `${' '.repeat(depth)}${depth > 0 ? 'k' : `k${n}`}:\n`,
      ).join(''),
    key: parts => `k${Math.floor(parts / 2)}${'.k'.repeat(59)}`,
  },
  {
    name: 'text of many lines',
    before: 'text: |\n',
    part: n => `  line ${n}: of a text # with all kinds of things\n`,
    after: 'tag: 1.0.0\n',
    key: () => 'tag',
  },
  {
    name: 'many documents',
    part: n => `---\nkind: ConfigMap\nmetadata:\n  name: c${n}\nk${n}: v\n`,
    key: parts => `k${Math.floor(parts / 2)}`,
  },
  {
    name: 'one line in brackets',
    before: 'images: [',
    part: n => `{ name: app${n}, tag: "1.${n}" }, `,
    after: ']\n',
    key: parts => `images[${Math.floor(parts / 2)}].tag`,
  },
];

function fileOf(
  { before = '', part, after = '' }: Shape,
  size: number,
): { text: string; parts: number } {
  const parts: string[] = [];
  for (let length = 0; length < size;) {
    parts.push(part(parts.length));
    length += parts[parts.length - 1].length;
  }
  return { text: before + parts.join('') + after, parts: parts.length };
}

/** CPU milliseconds, which other processes barely affect. */
interface Cost {
  total: number;
  /** The longest event loop stall. */
  stall: number;
}

function cpuMs({ user, system }: NodeJS.CpuUsage): number {
  return (user + system) / 1e3;
}

/** Includes the worker thread. */
const processMs = () => cpuMs(process.cpuUsage());
const mainThreadMs = () => cpuMs(process.threadCpuUsage());

/** Returns the minimum of several rounds. */
async function costOf(run: () => unknown, rounds = 3): Promise<Cost> {
  const costs: Cost[] = [];
  for (let round = 0; round < rounds; round++) {
    await setImmediate();
    const start = processMs();
    let [last, stall, isDone] = [mainThreadMs(), 0, false];
    const tick = () => {
      const now = mainThreadMs();
      stall = Math.max(stall, now - last);
      last = now;
    };
    const watch = (async () => {
      while (!isDone) {
        await setTimeout(5);
        tick();
      }
    })();
    await run();
    const total = processMs() - start;
    isDone = true;
    await watch;
    costs.push({ total, stall });
  }
  return {
    total: Math.min(...costs.map(({ total }) => total)),
    stall: Math.min(...costs.map(({ stall }) => stall)),
  };
}

async function main() {
  const results: Cost[] = [];
  const show = (name: string, cost: Cost, peer: Cost) =>
    line(
      name,
      ms(cost.total),
      ms(cost.stall),
      `${((100 * cost.total) / peer.total).toFixed(1)} %`,
    );
  const edit = async (shape: Shape, size: number) => {
    const { text, parts } = fileOf(shape, size * KIB);
    const setting = { key: parseKey(shape.key(parts)), value: '2.0' };
    const peer = await costOf(
      () => parseAllDocuments(text).map(document => String(document)),
      1,
    );
    const cost = await costOf(() => editYaml(text, [setting]));
    show(`yaml, ${size} KiB, ${shape.name}`, cost, peer);
    results.push(cost);
  };
  line('set one value', 'CPU time', 'longest stall', 'of the peer');
  // The longest files that the main thread parses, longer ones, and the longest allowed.
  for (const size of [14, 30, 1000]) {
    for (const shape of SHAPES) {
      await edit(shape, size);
    }
  }
  const { text, parts } = fileOf(VALUES, 730 * KIB);
  const json = JSON.stringify(parse(text), null, 2);
  const setting = { key: parseKey(VALUES.key(parts)), value: '2.0' };
  const inJson = await costOf(() =>
    editJson(json, [{ ...setting, create: false }]),
  );
  show(
    `json, ${Math.round(json.length / KIB)} KiB, ${VALUES.name}`,
    inJson,
    await costOf(() => JSON.stringify(JSON.parse(json), null, 2)),
  );
  results.push(inJson);
  const worst = Math.max(...results.map(({ stall }) => stall));
  line(
    `longest stall, and ratio to ${MAX_STALL_MS} ms`,
    '',
    ms(worst),
    ratio(worst, MAX_STALL_MS),
  );
  process.exitCode = worst > MAX_STALL_MS ? 1 : 0;
}

main();

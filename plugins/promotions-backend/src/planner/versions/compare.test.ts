import * as fc from 'fast-check';
import {
  Artifact,
  Freight,
  FreightOrder,
  compareFreight,
} from '@promotions/backstage-plugin-promotions-common';
import { freightOrder } from '@promotions/backstage-plugin-promotions-common/internal';
import { withMadeAt } from './placement';

const at = (minute: number) =>
  new Date(Date.UTC(2026, 8, 1, 12, minute)).toISOString();

/** An image with an optional build time. */
const image = (tag: string, built?: string, name = 'app'): Artifact => ({
  kind: 'image',
  name,
  repository: `registry.example.com/${name}`,
  tag,
  ...(built && { createdAt: built }),
});

let count = 0;
const createFreight = (
  createdAt: string,
  artifacts: Artifact[],
  overrides: Partial<Freight> = {},
): Freight => ({
  id: `id-${count++}`,
  origin: 'app',
  alias: artifacts.map(a => (a.kind === 'image' ? a.tag : a.name)).join(' '),
  artifacts,
  metadata: {},
  labels: {},
  createdAt,
  createdBy: 'user:default/ada',
  ...overrides,
});

/** Adds the freight in order, and returns the aliases newest first. */
function order(freight: Freight[], by?: FreightOrder): string[] {
  const all: Freight[] = [];
  for (const item of freight) {
    all.push(withMadeAt(item, all, by));
  }
  return all.sort(compareFreight).map(({ alias }) => alias);
}

describe('ordering freight', () => {
  it.each<[FreightOrder, string[]]>([
    ['Auto', ['2.0.0', '1.9.1', '1.9.0']],
    ['Version', ['2.0.0', '1.9.1', '1.9.0']],
    ['BuildTime', ['1.9.1', '2.0.0', '1.9.0']],
    ['Arrival', ['1.9.0', '2.0.0', '1.9.1']],
  ])('orders a hotfix by %s', (by, expected) => {
    const list = [
      createFreight(at(7), [image('1.9.1', at(3))]),
      createFreight(at(8), [image('2.0.0', at(2))]),
      createFreight(at(9), [image('1.9.0', at(1))]),
    ];
    expect(order(list, by)).toEqual(expected);
  });

  it.each([
    ['1.1.0', '1.2.0', '1.1.0-hotfix.2', '1.1.0-hotfix.1'],
    ['1.1.0-rc.3', '1.2.0', '1.1.0-hotfix.2', '1.1.0-hotfix.1'],
    ['1042', '1043', '1042-fix2', '1042-fix1'],
  ])('orders the hotfixes of %s after it', (release, next, ...fixes) => {
    const list = [release, next, ...fixes].map((tag, n) =>
      createFreight(at(n), [image(tag)], n > 1 ? { via: 'hotfix' } : {}),
    );
    expect(order(list)).toEqual([next, ...fixes, release]);
  });

  it.each([
    [['99999999', 'a1b2c3d4', '12345678']],
    [['1.0.0-99999999', '1.0.0-a1b2c3d4', '1.0.0-12345678']],
    [['1041', '1042', '1.0.0']],
    [['2026.09.30', '1.0.0', 'main']],
  ])('does not compare %j as versions', tags => {
    const list = tags.map((tag, n) => createFreight(at(n), [image(tag)]));
    expect(order(list)).toEqual([...tags].reverse());
  });

  it('compares the artifacts that two versions share', () => {
    const release = createFreight(at(1), [
      image('1', undefined, 'api'),
      image('2.0.0'),
    ]);
    const hotfix = createFreight(at(2), [image('1.9.1')]);
    expect(order([release, hotfix])).toEqual(['1 2.0.0', '1.9.1']);
  });

  it.each([
    ['number', '10', '9'],
    ['version', '1.10', '1.10-rc.1'],
    ['text', 'b', 'ab'],
    ['history', '100', '99'],
  ] as const)('follows a source that orders by %s', (by, high, low) => {
    const list = [high, low].map((value, n) =>
      createFreight(at(n), [
        { ...image(`${n}.0`, at(n)), order: { by, value } },
      ]),
    );
    expect(order(list)).toEqual(['0.0', '1.0']);
  });

  it('follows a source that selects by time, unless the origin says Version', () => {
    const list = ['2.0', '1.0'].map((tag, n) =>
      createFreight(at(9), [{ ...image(tag, at(n)), order: { by: 'time' } }]),
    );
    expect(order(list)).toEqual(['1.0', '2.0']);
    expect(order(list, 'Version')).toEqual(['2.0', '1.0']);
  });

  it('puts the commits of a rewritten history first, whatever their dates', () => {
    const commit = (tag: string, scope: string, value: string, n: number) =>
      createFreight(at(10 + n), [
        { ...image(tag, at(5 - n)), order: { by: 'history', scope, value } },
      ]);
    expect(
      order([commit('dropped', 'a', '9', 0), commit('forced', 'b', '3', 1)]),
    ).toEqual(['forced', 'dropped']);
  });

  it('uses the version for equal build times', () => {
    const tags = ['v1.1.0-rc.10', 'v1.1.0', 'v1.1.0-rc.9', 'v1.1.0+p2'];
    expect(
      order(tags.map(tag => createFreight(at(5), [image(tag, at(1))]))),
    ).toEqual(['v1.1.0+p2', 'v1.1.0', 'v1.1.0-rc.10', 'v1.1.0-rc.9']);
  });

  it('uses the version if there is no build time', () => {
    const pushed = ['1.9.0', '1.10.0', '1.8.5', '1.9.1', 'main', '1.11.0'];
    expect(
      order(
        pushed.map((tag, minute) => createFreight(at(minute), [image(tag)])),
      ),
    ).toEqual(['1.11.0', 'main', '1.10.0', '1.9.1', '1.9.0', '1.8.5']);
  });

  it('uses the creation time if versions are not comparable', () => {
    const pushed = ['0cc9a84', 'latest', 'fffffff', 'api-2.0.0', '1.0.0'];
    expect(
      order(
        pushed.map((tag, minute) => createFreight(at(minute), [image(tag)])),
      ),
    ).toEqual([...pushed].reverse());
  });

  it('uses the creation time for hashes, including numeric ones', () => {
    const pushed = ['9', '1'].map((digit, minute) =>
      createFreight(at(minute), [
        {
          kind: 'commit',
          name: 'app',
          repository: 'https://git.example.com/app',
          commit: digit.repeat(40),
        },
      ]),
    );
    const [first, second] = pushed;
    expect(withMadeAt(second, [first])).toEqual(second);
    expect(compareFreight(second, first)).toBeLessThan(0);
  });

  it('uses the creation time across version lines and origins', () => {
    const old = createFreight(at(1), [image('2026.09.30')]);
    expect(order([old, createFreight(at(2), [image('1.0.0')])])[0]).toBe(
      '1.0.0',
    );
    const elsewhere = createFreight(at(2), [image('2026.09.29')], {
      origin: 'x',
    });
    expect(order([old, elsewhere])[0]).toBe('2026.09.29');
  });

  it('uses the creation time for freight from deployment events with BuildTime', () => {
    const old = createFreight(at(1), [image('1.1.0')]);
    const back = createFreight(at(2), [image('1.0.1')], {
      createdBy: 'sender:eu',
    });
    expect(order([old, back], 'BuildTime')).toEqual(['1.0.1', '1.1.0']);
  });

  it('uses the latest known build time of the artifacts', () => {
    const first = createFreight(at(9), [
      image('1', at(5)),
      image('9', undefined, 'b'),
    ]);
    const second = createFreight(at(8), [
      image('2', at(3)),
      image('3', at(6), 'b'),
    ]);
    expect(order([first, second], 'BuildTime')).toEqual(['2 3', '1 9']);
  });

  it('ignores build times in the future or from reproducible builds', () => {
    const ahead = createFreight(at(1), [image('a', '2099-01-01T00:00:00Z')]);
    const next = createFreight(at(2), [image('b', at(2))]);
    expect(order([ahead, next])).toEqual(['b', 'a']);
    const jib = createFreight(at(3), [image('c', '1970-01-01T00:00:00Z')]);
    const pack = createFreight(at(4), [image('d', '1980-01-01T00:00:01Z')]);
    expect(order([ahead, next, jib, pack])).toEqual(['d', 'c', 'b', 'a']);
  });

  it('supports every timestamp notation', () => {
    const list = [
      createFreight(at(9), [image('1', '2026-09-01T14:05:00+02:00')]),
      createFreight(at(9), [image('2', '2026-09-01T12:05:00.000000001Z')]),
      createFreight(at(9), [image('3', '2026-09-01T12:04Z')]),
      createFreight(at(9), [image('4', 'yesterday')]),
    ];
    expect(order(list, 'BuildTime')).toEqual(['4', '2', '1', '3']);
  });
});

it('parses the versions of existing freight once, however many follow', () => {
  const first = createFreight(at(9), [image('1.0')]);
  const { artifacts } = first;
  const read = jest.fn(() => artifacts);
  const all: Freight[] = [
    Object.defineProperty(first, 'artifacts', { get: read }),
  ];
  const add = (minor: number) =>
    all.push(withMadeAt(createFreight(at(9), [image(`1.${minor}`)]), all));
  add(1);
  expect(read).toHaveBeenCalled();
  read.mockClear();
  [2, 3, 4].forEach(add);
  expect(read).not.toHaveBeenCalled();
});

describe('the order of freight', () => {
  const instant = fc.nat({ max: 6 }).map(at);
  const artifact = fc
    .tuple(
      fc.constantFrom('a', 'b'),
      fc.constantFrom('1.9', '1.10', '1.10-rc.1', 'main', '2026.09.30', '17'),
      fc.option(fc.oneof(instant, fc.constant('1970-01-01T00:00:00Z')), {
        nil: undefined,
      }),
    )
    .map(([name, tag, built]) => image(tag, built, name));
  const freight = fc
    .tuple(
      instant,
      fc.uniqueArray(artifact, { maxLength: 2, selector: a => a.name }),
      fc.option(instant, { nil: undefined }),
    )
    .map(([createdAt, artifacts, madeAt]) =>
      createFreight(
        createdAt,
        artifacts,
        madeAt === undefined ? {} : { madeAt },
      ),
    );

  it('is a total order', async () => {
    await fc.assert(
      fc.property(freight, freight, freight, (a, b, c) => {
        expect(Math.sign(compareFreight(a, b))).toBe(
          -Math.sign(compareFreight(b, a)),
        );
        expect(compareFreight(a, a)).toBe(0);
        expect(compareFreight(a, b)).not.toBe(0);
        const [first, second, third] = [a, b, c].sort(compareFreight);
        expect(compareFreight(first, second)).toBeLessThan(0);
        expect(compareFreight(second, third)).toBeLessThan(0);
        expect(compareFreight(first, third)).toBeLessThan(0);
      }),
      { numRuns: 2000 },
    );
  });

  it('puts higher versions first if there are no build times', async () => {
    const versions = fc.array(fc.nat({ max: 30 }), { maxLength: 12 });
    await fc.assert(
      fc.property(versions, minors => {
        const list = minors.map((minor, minute) =>
          createFreight(at(minute), [image(`1.${minor}`)]),
        );
        expect(order(list)).toEqual(
          [...minors].sort((a, b) => b - a).map(minor => `1.${minor}`),
        );
      }),
    );
  });

  it('uses a printable ASCII key, which all databases sort alike', async () => {
    await fc.assert(
      fc.property(freight, item => {
        expect(freightOrder(item)).toMatch(/^[ -~]+$/);
      }),
    );
  });
});

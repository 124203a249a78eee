import * as fc from 'fast-check';
import { compare } from 'semver';
import { isInVersionRange, readVersion, readVersionRange } from '.';

const key = (text: string) => readVersion(text)!.key;

describe('readVersion', () => {
  it.each([
    ['1.2.3', '1.2.3'],
    ['v1.2.3', '1.2.3'],
    ['podinfo-1.2.3', '1.2.3'],
    ['podinfo/v1.2.3', '1.2.3'],
    ['@acme/podinfo@1.2.3', '1.2.3'],
    ['log4j-2.17.1', '2.17.1'],
    ['v1.2', '1.2.0'],
    ['release-1.2', '1.2.0'],
    ['v5', '5.0.0'],
    ['build-17', '17.0.0'],
    ['1.2.3.4', '1.2.3'],
    ['v1.1.0-rc.9', '1.1.0-rc.9'],
    ['1.1.0rc1', '1.1.0-rc1'],
    ['1.1rc1', '1.1.0-rc1'],
    ['1.1.0.dev3', '1.1.0-dev3'],
    ['v1.1.0+p2', '1.1.0'],
    ['5.3.0.RELEASE', '5.3.0'],
    ['v2026.09.30', '2026.9.30'],
    ['2026-09-30', '2026.9.30'],
    ['2026-09-30-2', '2026.9.30'],
    ['20260930-0cc9a84', '20260930.0.0'],
    ['v1.2.3-5-gdeadbee', '1.2.3'],
    ['v1.2.3-beta.01', '1.2.3-beta.1'],
    ['v.1.2.3', '1.2.3'],
    ['release.1.4', '1.4.0'],
    ['REL_16_4', '16.4.0'],
    ['curl-8_4_0', '8.4.0'],
    ['2026-09-30T12-00-00', '2026.9.30'],
    ['20260930T120000Z', '20260930.0.0'],
    ['2026-W39', '2026.0.0'],
    ['2026.09.30-beta.1', '2026.9.30-beta.1'],
  ])('%s', (text, semver) => {
    expect(readVersion(text)?.semver).toBe(semver);
  });

  it.each([
    '',
    'latest',
    'main',
    'nightly',
    'pr-12',
    'linux_x86_64',
    '1234567',
    '0cc9a84',
    '3a4b5c6',
    'a'.repeat(40),
    `sha256:${'1'.repeat(64)}`,
    'main@sha1:1234567890123456789012345678901234567890',
  ])('returns undefined for %j', text => {
    expect(readVersion(text)).toBeUndefined();
  });
});

describe('version sort keys', () => {
  it.each([
    ['1.9.0', '1.10.0'],
    ['v1.1.0-rc.9', 'v1.1.0-rc.10'],
    ['1.1.0-rc9', '1.1.0-rc10'],
    ['1.1.0-rc.10', '1.1.0'],
    ['v1.1.0+p2', 'v1.1.0+p10'],
    ['v1.1.0', 'v1.1.0+p2'],
    ['v1.2', 'v1.2.1'],
    ['v1.2', 'v1.3'],
    ['1.2.3.4', '1.2.3.10'],
    ['v2026.09.30', 'v2026.10.01'],
    ['2026-09-30', '2026-09-30-2'],
    ['2026-09-30-2', '2026-09-30-10'],
    ['20260930.1', '20260930.2'],
    ['2026-09-30T12-00-00', '2026-09-30T12-30-00'],
    ['20260930T090000Z', '20260930T120000Z'],
    ['20260930090000', '20260930120000'],
    ['2026-W9', '2026-W39'],
    ['REL_16_4', 'REL_16_10'],
    ['v1.2.3', 'v1.2.3-5-gdeadbee'],
    ['v1.2.3-5-gfffffff', 'v1.2.3-10-g0000000'],
    ['1.0.0.Final', '1.0.1.Final'],
  ])('sorts %s before %s', (low, high) => {
    expect(key(low) < key(high)).toBe(true);
    expect(readVersion(low)!.line).toBe(readVersion(high)!.line);
  });

  it('ignores hashes and notation', () => {
    expect(key('1.2.3-0cc9a84')).toBe(key('1.2.3-fffffff'));
    expect(key('v1.2')).toBe(key('1.2.0'));
  });

  it('separates prefixes and dates into lines', () => {
    const line = (text: string) => readVersion(text)!.line;
    expect(line('api-1.2.3')).not.toBe(line('web-1.2.3'));
    expect(line('2026.09.30')).not.toBe(line('1.0.0'));
    expect(line('20260930120000')).not.toBe(line('1.0.0'));
  });

  it('agrees with semantic versioning', async () => {
    const number = fc.nat({ max: 1200 });
    const word = fc.oneof(
      number.map(String),
      fc.constantFrom('alpha', 'beta', 'rc', 'x', 'snapshot'),
    );
    const version = fc
      .tuple(number, number, number, fc.array(word, { maxLength: 3 }))
      .map(([a, b, c, pre]) =>
        [`${a}.${b}.${c}`, ...(pre.length > 0 ? [pre.join('.')] : [])].join(
          '-',
        ),
      );
    await fc.assert(
      fc.property(version, version, (a, b) => {
        const order = key(a) < key(b) ? -1 : Number(key(a) > key(b));
        expect(order).toBe(compare(a, b));
      }),
      { numRuns: 2000 },
    );
  });
});

describe('version ranges', () => {
  const within = (text: string, range: string) =>
    isInVersionRange(readVersion(text)!, range);

  it.each([
    ['1.1.0-rc.9', '>=1.0.0-0', true],
    ['1.1.0-rc.9', '>=1.0-0, <2.0', true],
    ['1.1.0-rc.9', '>=1.0.0-0 <2.0.0', true],
    ['1.1.0-rc.9', '^1.0.0-0', true],
    ['2.0.0-rc.9', '^1.0.0-0', false],
    ['1.1.0-rc.9', '>=1.0.0', false],
    ['1.1.0-rc.9', '*', false],
    ['3.1.0-rc.9', '^1.0.0-0 || ^3.0.0', false],
    ['1.2', '^1.2.0', true],
    ['v2026.09.30', '>=2026.9.0', true],
    ['v2026.09.30', '>=2026.09.01 <2026.10', true],
    ['2026-08-30', '>=2026-09-01', false],
    ['1.10.0', '1.10.x', true],
    ['1.1.0+p2', '1.1.0', true],
    [`${'9'.repeat(20)}.0.0`, '*', false],
  ])('checks %s against %s: %s', (text, range, expected) => {
    expect(within(text, range)).toBe(expected);
  });

  it.each(['newest', '1.2.x.y', '>>1'])('rejects %j', range => {
    expect(readVersionRange(range)).toBeNull();
  });
});

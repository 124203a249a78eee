import { missing } from './lib/missing';
import { readReleased, releases } from './lib/stored';
import { readSurface, Surface } from './lib/surface';

/** The breaking changes for which the changelog has an upgrade step, in routes and in types. */
const UPGRADE_STEPS = [
  '.environmentWarning was removed',
  'cutStreams was array and is number',
  '.workloadsUnchecked was removed',
  '.verified[].unproven was removed',
  'Verified.unproven was removed',
];

describe('the project', () => {
  let now: Surface;
  beforeAll(async () => {
    now = await readSurface();
  }, 120_000);

  it.each(releases())('is backward compatible with %s', release => {
    const then = JSON.parse(readReleased(release, 'surface.json'));

    expect(
      missing(then, now).filter(
        it => !UPGRADE_STEPS.some(step => it.endsWith(step)),
      ),
    ).toEqual([]);
  });
});

describe.each(releases())('the surface of %s', release => {
  it('excludes the unstable entry points', () => {
    const { exports }: Surface = JSON.parse(
      readReleased(release, 'surface.json'),
    );

    expect(
      Object.keys(exports).filter(name => /:(engine|internal)$/.test(name)),
    ).toEqual([]);
  });
});

import { Demo } from './Demo';
import { MadePipeline, stageAfter } from './MadePipeline';

/**
 * Two components that run the tag 2.0 of an image in `live`. The first has had
 * it for two versions, after 1.0.0 without it; the second from the start.
 */
export async function shareImage(
  demo: Demo,
  repository: string,
  names: [string, string],
) {
  const stages = [stageAfter([], 'live', { targets: [] })];
  const made: MadePipeline[] = [];
  for (const [index, tags] of [['1.9', '2.0', '2.0'], ['2.0']].entries()) {
    const pipeline = await MadePipeline.create(demo, names[index], stages);
    for (const [minor, tag] of tags.entries()) {
      const image = { kind: 'image', repository, tag };
      await pipeline.ship(
        await pipeline.addVersion(`1.${minor}.0`, image),
        'live',
      );
    }
    made.push(pipeline);
  }
  return made;
}

let shown: Promise<unknown> | undefined;

/** The address of a search that finds an image in two components. */
export async function foundImage(demo: Demo): Promise<string> {
  await (shown ??= shareImage(demo, 'ghcr.io/acme/agent', [
    'discounts',
    'vouchers',
  ]));
  return '/promotions/versions?search=ghcr.io/acme/agent:2.0';
}

import { Demo } from './Demo';
import { TestPipeline, stageAfter } from './TestPipeline';

/**
 * Creates two components that run tag 2.0 of an image in `live`. The first has
 * it in its last two versions but not in 1.0.0; the second has no version
 * without it.
 */
export async function shareImage(
  demo: Demo,
  repository: string,
  names: [string, string],
) {
  const stages = [stageAfter([], 'live', { targets: [] })];
  const pipelines: TestPipeline[] = [];
  for (const [index, tags] of [['1.9', '2.0', '2.0'], ['2.0']].entries()) {
    const pipeline = await TestPipeline.create(demo, names[index], stages);
    for (const [minor, tag] of tags.entries()) {
      const image = { kind: 'image', repository, tag };
      await pipeline.ship(
        await pipeline.addVersion(`1.${minor}.0`, image),
        'live',
      );
    }
    pipelines.push(pipeline);
  }
  return pipelines;
}

let created: Promise<unknown> | undefined;

/** Returns the path of a search that finds an image in two components. */
export async function foundImage(demo: Demo): Promise<string> {
  await (created ??= shareImage(demo, 'ghcr.io/acme/agent', [
    'discounts',
    'vouchers',
  ]));
  return '/promotions/versions?search=ghcr.io/acme/agent:2.0';
}

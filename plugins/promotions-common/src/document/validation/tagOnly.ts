import { Cursor } from '../Cursor';
import { Path } from '../path';
import { expressionsIn } from '../referencedPlaces';

export const WRITES_ONLY_TAG =
  'The stage requires a signature, but writes the tag without its digest. A tag can be moved to an unsigned image later. Write `freight.images.<name>.digest` too.';

const TAG = /freight\.(version\b|images\b.*\.tag\b)/;
/** Keys whose text is for people. */
const PROSE = /^(message|title|description|comment|text)$/;

/** Whether a step writes a digest, other than in a message or as a source. */
export function readsDigest(steps: unknown): boolean {
  return expressionsIn(steps).some(
    ({ expression, path }) =>
      /\.(digest|reference)\b/.test(expression) &&
      !path.some(key => key === 'from' || PROSE.test(String(key))),
  );
}

/** Finds where a stage writes the tag of an image, unless it has the digest. */
export function findTagOnly(stage: Cursor, spec: Cursor): Path | undefined {
  const { value, path } = stage.get('promotion');
  // With a chart, `freight.version` may be a version that has no digest.
  const hasChart = spec
    .get('origins')
    .items()
    .flatMap(origin => origin.get('subscriptions').items())
    .some(subscription => subscription.get('chart').exists);
  const found = expressionsIn(value).find(
    it =>
      TAG.test(it.expression) &&
      (!hasChart || it.expression.includes('images')) &&
      !it.path.some(key => PROSE.test(String(key))),
  );
  return found && !readsDigest([value, spec.get('tasks').value])
    ? [...path, ...found.path]
    : undefined;
}

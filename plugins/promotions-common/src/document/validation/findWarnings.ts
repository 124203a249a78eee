import { DocumentError } from '../../model';
import { Cursor } from '../Cursor';
import { coerceDocument } from '../meaning/coerceDocument';
import { DEFAULT_MAX_BYTES, exceedsLimits, sortErrors } from '../parse';
import { formatPath, Path } from '../path';
import { DocumentRegistry } from '../registry';
import { MAX_ERRORS, Report } from '../Report';
import { expandShorthands, unusedSharedKeys } from '../shorthands';
import { readYaml } from '../yaml/read';
import { Budget, Work } from '../../lib/budget';
import { PipelineLinter } from './PipelineLinter';

const UNUSED_SHARED_KEY =
  'No stage uses this key: each one sets its own, or has no strategy that takes it. Remove it, or change a strategy.';

/**
 * Returns the first 100 likely mistakes in a file of pipelines or a template.
 * It has a budget of its own, so it never affects whether a file is accepted.
 *
 * @param options - `pipeline` limits the result to the pipeline of that name
 */
export function* findWarnings(
  text: string,
  registry: DocumentRegistry,
  options: {
    maxBytes?: number;
    allowCustomKinds?: boolean;
    pipeline?: string;
    /** The stages in which a policy requires a signature. */
    signedStages?: string[];
  } = {},
): Generator<void, DocumentError[]> {
  const { maxBytes = DEFAULT_MAX_BYTES, allowCustomKinds, pipeline } = options;
  const warnings = new Map<string, DocumentError>();
  function* lint(): Work {
    for (const source of (yield* readYaml(text, maxBytes)).documents) {
      const ignored = new Report(source);
      yield* ignored.collect(coerceDocument(source, registry, ignored));
      const document = new Cursor(source.value);
      const name = document.get('metadata').get('name').text;
      const spec = document.get('spec');
      if (
        (pipeline !== undefined && name !== pipeline) ||
        exceedsLimits(spec)
      ) {
        continue;
      }
      const warn = (path: Path, message: string) => {
        if (warnings.size < MAX_ERRORS) {
          const position = source.positionOf(path);
          const warning = { path: formatPath(path), ...position, message };
          warnings.set(JSON.stringify(warning), warning);
        }
      };
      const expanded = expandShorthands(spec);
      for (const { path } of unusedSharedKeys(spec, expanded)) {
        warn(path, UNUSED_SHARED_KEY);
      }
      yield* new PipelineLinter(expanded, registry, {
        allowCustomKinds,
        signedStages: options.signedStages,
        warn,
      }).run();
    }
  }
  yield* new Budget().run(lint(), () => {});
  return sortErrors([...warnings.values()]);
}

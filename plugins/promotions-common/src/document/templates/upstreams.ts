import { originNames } from '../checks/upstreams';
import { Cursor } from '../Cursor';
import { BOOLEAN_STRING, setAt } from '../meaning/coerce';
import { Report } from '../Report';
import { formatValue } from '../../lib/suggest';
import { charge, Work } from '../../lib/budget';

/** The `sources` of a freight request, before validation. */
type Sources = Record<string, unknown>;

/** Returns the items of a list, or a single value that stands for a list. */
function listed(cursor: Cursor): Cursor[] {
  return cursor.isList || !cursor.exists ? cursor.items() : [cursor];
}

/** The stages of a rendered template, including the omitted ones. */
class StageGraph {
  readonly #stages: Cursor[];
  readonly #origins: string[];
  readonly #omittedByName: ReadonlyMap<unknown, number>;
  readonly #resolved = new Map<string, Sources | undefined>();

  constructor(spec: Cursor, omitted: ReadonlySet<number>) {
    this.#stages = spec.get('stages').items();
    this.#origins = originNames(spec);
    this.#omittedByName = new Map(
      [...omitted].map(index => [this.#stages[index].get('name').value, index]),
    );
  }

  /** Returns the freight requests of a stage, with the default applied. */
  requests(index: number): Cursor[] {
    const freight = this.#stages[index].get('freight');
    return freight.exists
      ? listed(freight)
      : this.#origins.map(origin => new Cursor({ origin }));
  }

  /** Returns the sources of a request, with the default applied. */
  sources(index: number, request: Cursor): Sources {
    const sources = request.get('sources');
    if (sources.exists) {
      return sources.isMap ? (sources.value as Sources) : {};
    }
    return index === 0
      ? { direct: true }
      : { stages: [this.#stages[index - 1].get('name').value] };
  }

  /**
   * Removes omitted stages from the sources. If no source remains, the omitted stages' own
   * sources replace them. This is done only then, because it gives freight a new path into
   * the stage.
   *
   * @returns the same object if nothing changes, or undefined if there is no
   * single replacement
   */
  bypass(sources: Sources, origin: unknown): Sources | undefined {
    const names = [sources.stages ?? []].flat();
    charge(1 + names.length);
    const stages = names.filter(name => !this.#omittedByName.has(name));
    if (stages.length === names.length) {
      return sources;
    }
    if (stages.length > 0) {
      return { ...sources, stages };
    }
    if (BOOLEAN_STRING.exec(String(sources.direct))?.[1]) {
      return { direct: true };
    }
    const [first, ...others] = names.map(name => this.#sourcesOf(name, origin));
    if (
      !first ||
      others.some(other => !other || keyOf(other) !== keyOf(first))
    ) {
      return undefined;
    }
    const { selection, requiredSoakTime = first.requiredSoakTime } = sources;
    return { ...first, selection, requiredSoakTime };
  }

  #sourcesOf(omitted: unknown, origin: unknown): Sources | undefined {
    const index = this.#omittedByName.get(omitted)!;
    const key = `${index} ${origin}`;
    if (!this.#resolved.has(key)) {
      // Ends the recursion in a cycle.
      this.#resolved.set(key, undefined);
      const request = this.requests(index).find(
        each => each.get('origin').value === origin,
      );
      this.#resolved.set(
        key,
        request && this.bypass(this.sources(index, request), origin),
      );
    }
    return this.#resolved.get(key);
  }
}

function keyOf(sources: Sources): string {
  return JSON.stringify([
    [sources.stages ?? []].flat().sort(),
    sources.direct ?? false,
    sources.availabilityStrategy,
    sources.requiredSoakTime,
  ]);
}

/**
 * Rewrites the freight requests that refer to omitted stages, by name or as the
 * previous stage.
 *
 * @param omitted - indexes of the stages that are about to be removed
 */
export function* bypassOmittedStages(
  document: unknown,
  omitted: ReadonlySet<number>,
  report: Report,
): Work {
  const spec = new Cursor(document).get('spec');
  const graph = new StageGraph(spec, omitted);
  for (const [index, stage] of spec.get('stages').items().entries()) {
    if (omitted.has(index)) {
      continue;
    }
    yield { path: stage.path };
    let isChanged = false;
    const requests = graph.requests(index).map(request => {
      const sources = graph.sources(index, request);
      const origin = request.get('origin').value;
      const bypassed = graph.bypass(sources, origin);
      if (!bypassed) {
        report.add(
          stage.get('freight').path,
          `All upstream stages of ${formatValue(
            String(stage.get('name').value),
          )} are omitted, and they have no common source of origin ${formatValue(
            String(origin),
          )}. List a stage that is always present in \`sources.stages\`, or omit this stage too.`,
        );
      }
      if (bypassed === sources || !request.isMap) {
        return request.value;
      }
      isChanged = true;
      return { ...(request.value as object), sources: bypassed };
    });
    if (isChanged) {
      // Validation modifies values in place, so stages must not share them.
      setAt(
        document,
        stage.get('freight').path,
        JSON.parse(JSON.stringify(requests)),
      );
    }
  }
}

import { StepBundle } from '../../../model';
import { Cursor } from '../../Cursor';
import { Path } from '../../path';
import { renderKnown, hasTemplate } from '../configuration';
import { StepCursor, usedBundle } from './context';

/** Matches a string that consists of a single parameter reference. */
const SINGLE_PARAMETER = /^\$\{\{\s*parameters\.(\w+)\s*\}\}$/;

/** One use of a step bundle, with its parameter values. */
export class BundleUse {
  readonly name: string;
  /** Nesting depth, starting at 1. */
  readonly depth: number;
  /** The value of each parameter as written, or its default. */
  readonly #parameters: ReadonlyMap<string, Cursor>;
  /** The top-level step that this use is nested in. */
  readonly outermost: StepCursor;

  /**
   * @param step - the step that uses the bundle
   * @param bundle - the bundle definition
   * @param parent - the enclosing use, if this one is nested
   */
  constructor(
    private readonly step: StepCursor,
    readonly bundle: Cursor,
    private readonly parent?: BundleUse,
  ) {
    this.name = usedBundle(step.step) ?? '';
    this.depth = (parent?.depth ?? 0) + 1;
    this.outermost = parent?.outermost ?? step;
    const providedValues = step.step.get('with');
    this.#parameters = new Map(
      bundle
        .get('parameters')
        .entries()
        .map(([name, parameter]) => [
          name,
          providedValues.get(name).exists
            ? providedValues.get(name)
            : parameter.get('default'),
        ]),
    );
  }

  /** Whether this use or an enclosing one is of the named bundle. */
  isWithin(name: string): boolean {
    return this.name === name || (this.parent?.isWithin(name) ?? false);
  }

  /** Returns the bundle as its steps see it at run time. */
  asBundle(): StepBundle {
    return {
      id: this.name,
      name: this.name,
      parameters: Object.fromEntries(
        [...this.#parameters].map(([name, { value }]) => [name, value ?? null]),
      ),
      continueOnError: false,
      ...(this.parent && { parent: this.parent.asBundle() }),
    };
  }

  /** Returns the parameters whose values follow from the known variables. */
  knownParameters(outer: Record<string, unknown>): Record<string, unknown> {
    return Object.fromEntries(
      [...this.#parameters]
        .map(([name, { value }]) => [name, renderKnown(value ?? null, outer)])
        .filter(([, value]) => !hasTemplate(value)),
    );
  }

  /**
   * Returns the document path at which to report an error in a step of the
   * bundle. A value that is just a parameter is reported where it is passed.
   *
   * @param path - relative to the step
   */
  errorPath(step: Cursor, path: Path): { path: Path; providedValues: boolean } {
    let { value } = step;
    for (let i = 0; i <= path.length; i++) {
      const name =
        typeof value === 'string'
          ? SINGLE_PARAMETER.exec(value)?.[1]
          : undefined;
      if (name !== undefined && this.#parameters.has(name)) {
        return this.#placeOfParameter(name, path.slice(i));
      }
      value = childOf(value, path[i]);
    }
    return { path: [...step.path, ...path], providedValues: false };
  }

  #placeOfParameter(
    name: string,
    rest: Path,
  ): { path: Path; providedValues: boolean } {
    const path = ['with', name, ...rest];
    const { step } = this.step;
    if (!step.get('with').get(name).exists) {
      const { path: declared } = this.bundle.get('parameters').get(name);
      return { path: [...declared, 'default', ...rest], providedValues: false };
    }
    return this.parent
      ? this.parent.errorPath(step, path)
      : { path: this.step.place(path), providedValues: true };
  }
}

function childOf(value: unknown, part: string | number | undefined): unknown {
  return part !== undefined &&
    typeof value === 'object' &&
    value !== null &&
    Object.hasOwn(value, part)
    ? (value as Record<string | number, unknown>)[part]
    : undefined;
}

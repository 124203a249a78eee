import {
  optionsOf,
  Resolve,
  resolved,
  Schema,
  typesOf,
  valuesOf,
} from './schema';

/** A schema of a release and its current counterpart. */
export interface Comparison {
  then: Schema;
  now: Schema;
  /**
   * `taken` is input, which must still be accepted. `given` is output, which
   * must still be present.
   */
  side: 'taken' | 'given';
}

const UPPER = /^(max|exclusiveMax)/;
const LOWER = /^(min|exclusiveMin)/;

/**
 * Finds changes that break programs or documents written for the release.
 * Additions are compatible: optional fields, wider limits and new values.
 */
export class BreakingChanges {
  /**
   * Pairs that are compatible or being compared, which ends recursion in
   * recursive types.
   */
  readonly #compatible = new Set<string>();

  constructor(
    private readonly resolveThen: Resolve,
    private readonly resolveNow: Resolve,
  ) {}

  /** Returns one short message per breaking change, starting with its path. */
  find(compared: Comparison, path = ''): string[] {
    const key = JSON.stringify(compared);
    if (this.#compatible.has(key)) {
      return [];
    }
    this.#compatible.add(key);
    const found = this.#findResolved(
      {
        ...compared,
        then: resolved(compared.then, this.resolveThen),
        now: resolved(compared.now, this.resolveNow),
      },
      path,
    );
    if (found.length > 0) {
      this.#compatible.delete(key);
    }
    return found;
  }

  #findResolved(compared: Comparison, path: string): string[] {
    const { then, now } = compared;
    if (then.opaque || now.opaque || Object.keys(now).length === 0) {
      return [];
    }
    if (optionsOf(then) || optionsOf(now)) {
      return this.#compareUnions(compared, path);
    }
    const otherType = compareTypes(compared, path);
    if (otherType.length > 0) {
      return otherType;
    }
    return [
      ...(compared.side === 'taken' ? compareValues(then, now, path) : []),
      ...this.#compareProperties(compared, path),
      ...this.#compareChildren(compared, path),
      ...this.#compareSignatures(compared, path),
    ];
  }

  /** Each old union member needs a compatible current member. */
  #compareUnions({ then, now, side }: Comparison, path: string): string[] {
    const current = optionsOf(now) ?? [now];
    const isNull = (schema: Schema) => typesOf(schema).includes('null');
    const before = optionsOf(then) ?? [then];
    const nullNow =
      side === 'given' && current.some(isNull) && !before.some(isNull);
    return [
      ...(nullNow ? [`${path} may be null`] : []),
      ...before.flatMap(option => {
        const alike = current.filter(other => this.#areAlike(option, other));
        const found = (alike.length > 0 ? alike : current)
          .map(other => this.find({ then: option, now: other, side }, path))
          .sort((a, b) => a.length - b.length);
        return found[0] ?? [];
      }),
    ];
  }

  /** Whether the types and discriminators, such as `kind`, match. */
  #areAlike(option: Schema, other: Schema): boolean {
    const then = resolved(option, this.resolveThen);
    const now = resolved(other, this.resolveNow);
    return (
      compareTypes({ then, now, side: 'taken' }, '').length === 0 &&
      Object.entries(then.properties ?? {}).every(([name, { const: tag }]) => {
        const current = now.properties?.[name]?.const;
        return tag === undefined || current === undefined || tag === current;
      })
    );
  }

  #compareProperties({ then, now, side }: Comparison, path: string): string[] {
    const before = then.properties ?? {};
    const current = now.properties ?? {};
    const at = (name: string) => (path ? `${path}.${name}` : name);
    const isRequired = (schema: Schema, name: string) =>
      schema.required?.includes(name) ?? false;
    const found = Object.entries(before).flatMap(([name, schema]) => {
      if (Object.hasOwn(current, name)) {
        return this.find({ then: schema, now: current[name], side }, at(name));
      }
      return typeof now.additionalProperties === 'object'
        ? this.find(
            { then: schema, now: now.additionalProperties, side },
            at(name),
          )
        : [`${at(name)} was removed`];
    });
    const changed =
      side === 'taken'
        ? Object.keys(current)
            .filter(name => isRequired(now, name) && !isRequired(then, name))
            .map(name => `${at(name)} is required`)
        : Object.keys(before)
            .filter(name => isRequired(then, name) && !isRequired(now, name))
            .filter(name => Object.hasOwn(current, name))
            .map(name => `${at(name)} is now optional`);
    return then.properties || then.type === 'object'
      ? [...found, ...changed]
      : found;
  }

  #compareChildren({ then, now, side }: Comparison, path: string): string[] {
    const others = [then.additionalProperties, now.additionalProperties];
    const closed =
      side === 'taken' && others[0] !== false && others[1] === false;
    return [
      ...(then.items && now.items
        ? this.find({ then: then.items, now: now.items, side }, `${path}[]`)
        : []),
      ...(typeof others[0] === 'object' && typeof others[1] === 'object'
        ? this.find({ then: others[0], now: others[1], side }, `${path}.*`)
        : []),
      ...(closed ? [`${path} no longer allows unknown fields`] : []),
      ...(then.of ?? []).flatMap((part, index) =>
        now.of?.[index]
          ? this.find({ then: part, now: now.of[index], side }, path)
          : [],
      ),
    ];
  }

  /** Parameters are contravariant, so they are compared from the other side. */
  #compareSignatures({ then, now, side }: Comparison, path: string): string[] {
    if (!then.call || !now.call) {
      return then.call && typesOf(now).length > 0
        ? [`${path}() was removed`]
        : [];
    }
    const { takes, gives } = now.call;
    const other = side === 'given' ? 'taken' : 'given';
    return [
      ...(side === 'given' && now.call.wants > then.call.wants
        ? [`${path}() requires more arguments`]
        : []),
      ...then.call.takes.flatMap((schema, index) =>
        takes[index]
          ? this.find(
              { then: schema, now: takes[index], side: other },
              `${path}(${index + 1})`,
            )
          : [],
      ),
      ...this.find({ then: then.call.gives, now: gives, side }, `${path}()`),
    ];
  }
}

function compareTypes({ then, now, side }: Comparison, path: string): string[] {
  const [from, to] = side === 'taken' ? [then, now] : [now, then];
  const allowed = typesOf(to);
  const fits = (type: string) =>
    allowed.includes(type) ||
    (type === 'integer' && allowed.includes('number'));
  return allowed.length === 0 || typesOf(from).every(fits)
    ? []
    : [`${path} was ${typesOf(then)} and is ${typesOf(now)}`];
}

function compareValues(then: Schema, now: Schema, path: string): string[] {
  const before = valuesOf(then);
  const current = valuesOf(now);
  const gone = current && before?.filter(value => !current.includes(value));
  const limits = Object.entries(now).filter(([name, limit]) =>
    UPPER.test(name)
      ? Number(limit) < Number(then[name] ?? Infinity)
      : LOWER.test(name) && Number(limit) > Number(then[name] ?? -Infinity),
  );
  return [
    ...(gone ?? []).map(
      value => `${path} may no longer be ${JSON.stringify(value)}`,
    ),
    ...(current && !before
      ? [`${path} may only be ${current.join(', ')}`]
      : []),
    ...limits.map(([name, limit]) => `${path} has a ${name} of ${limit}`),
    ...(now.pattern && !before && typesOf(then).includes('string')
      ? comparePatterns(then.pattern, now.pattern, path)
      : []),
  ];
}

/**
 * A pattern that only adds surrounding whitespace or upper case is compatible,
 * such as `^[hH][tT][tT][pP]` for `^http`. Inside a negation, upper case would
 * reject more, so a pattern with one must not change its case.
 */
function comparePatterns(
  then: string | undefined,
  now: string,
  path: string,
): string[] {
  const inner = (pattern = '') =>
    pattern.replace(/^\^(?:\\s\*\(\?:(.*)\)\\s\*|(.*))\$$/, '$1$2');
  const lowerCase = now.replace(/\[([a-z])([A-Z])\]/g, (pair, lower, upper) =>
    lower === upper.toLowerCase() ? lower : pair,
  );
  const hasNegation = /\[\^|\(\?<?!/.test(now);
  const forms = hasNegation ? [now] : [now, lowerCase];
  return then !== undefined && forms.map(inner).includes(inner(then))
    ? []
    : [`${path} must match ${now}`];
}

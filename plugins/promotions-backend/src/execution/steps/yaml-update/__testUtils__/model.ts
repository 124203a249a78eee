import { Value } from '../../files/value';

/** The content of a generated file. Aliases point to their anchored models. */
export type Model =
  | { value: Value }
  | { items: Model[] }
  | { members: Map<string, Model>; merges: Model[] }
  | { alias: Model };

export function modelOf(value: Value): Model {
  if (Array.isArray(value)) {
    return { items: value.map(modelOf) };
  }
  if (typeof value === 'object' && value !== null) {
    const members = Object.entries(value).map(
      ([key, member]) => [key, modelOf(member)] as const,
    );
    return { members: new Map(members), merges: [] };
  }
  return { value };
}

/** Resolves aliases and merges, as a parser would. */
export function read(model: Model): Value {
  if ('alias' in model) {
    return read(model.alias);
  }
  if ('items' in model) {
    return model.items.map(read);
  }
  if ('members' in model) {
    return {
      ...Object.assign({}, ...model.merges.map(read).reverse()),
      ...Object.fromEntries(
        [...model.members].map(([key, member]) => [key, read(member)]),
      ),
    };
  }
  return model.value;
}

/** Replaces a model's content in place, so that aliases see the change. */
export function replace(model: Model, value: Value) {
  for (const key of Object.keys(model)) {
    delete (model as Record<string, unknown>)[key];
  }
  Object.assign(model, modelOf(value));
}

/** Adds a key to a map. */
export function add(model: Model, key: string, value: Value) {
  if ('members' in model) {
    model.members.set(key, modelOf(value));
  }
}

/** Returns a model and all its descendants. */
export function descendants(model: Model): Model[] {
  const items = 'items' in model ? model.items : [];
  const members = 'members' in model ? [...model.members.values()] : [];
  return [model, ...[...items, ...members].flatMap(descendants)];
}

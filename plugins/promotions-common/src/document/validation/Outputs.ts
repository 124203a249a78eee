import { z } from 'zod';
import { declaredSteps, idsOf, usedBundle } from '../checks/steps/context';
import { Cursor } from '../Cursor';
import { DocumentRegistry } from '../registry';
import { ANY, literalShape, Shape, shapeOf } from './shapes';

const keysOf = (map: Cursor) => map.entries().map(([key]) => key);

function namedOutputs(config: Cursor, ...fixed: string[]): Shape {
  const outputs = config.get('outputs');
  return outputs.exists && !outputs.isMap
    ? ANY
    : shapeOf([...fixed, ...keysOf(outputs)]);
}

/** Built-in steps whose configuration names their outputs. */
const CONFIGURED_OUTPUTS = new Map<string, (config: Cursor) => Shape>([
  ['compose-output', config => literalShape(config.value)],
  ['http', config => namedOutputs(config, 'status')],
  ['json-parse', config => namedOutputs(config)],
  ['toml-parse', config => namedOutputs(config)],
  ['yaml-parse', config => namedOutputs(config)],
]);

/** Computes the shapes of the outputs of a pipeline's steps. */
export class Outputs {
  readonly #ofBundle = new Map<string, Shape>();

  constructor(
    private readonly registry: DocumentRegistry,
    private readonly bundles: Cursor,
  ) {}

  /** Returns the outputs of the steps, by step id. */
  of(steps: Cursor[]): Map<string, Shape> {
    const ids = idsOf(declaredSteps(steps));
    return new Map(steps.map((step, index) => [ids[index], this.#of(step)]));
  }

  #of(step: Cursor): Shape {
    const bundle = usedBundle(step);
    if (bundle !== undefined) {
      return this.#bundle(bundle);
    }
    const uses = step.get('uses').text ?? '';
    const schema = this.registry.steps.get(uses)?.schema.output;
    return (
      CONFIGURED_OUTPUTS.get(uses)?.(step.get('with')) ?? schemaShape(schema)
    );
  }

  #bundle(name: string): Shape {
    const steps = this.bundles.get(name).get('steps').items();
    if (!this.#ofBundle.has(name) && steps.length > 0) {
      // The placeholder ends a cycle, which is reported as an error.
      this.#ofBundle.set(name, ANY).set(name, { fields: this.of(steps) });
    }
    return this.#ofBundle.get(name) ?? ANY;
  }
}

function schemaShape(schema: z.ZodType | undefined): Shape {
  if (!(schema instanceof z.ZodObject)) {
    return ANY;
  }
  const { catchall } = schema.def;
  return catchall && !(catchall instanceof z.ZodNever)
    ? ANY
    : shapeOf(Object.keys(schema.shape));
}

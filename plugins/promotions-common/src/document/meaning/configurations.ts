import { z } from 'zod';
import { Cursor } from '../Cursor';
import { DocumentRegistry } from '../registry';

/** The configuration of a step or source, and its schema. */
export interface Configuration {
  config: Cursor;
  schema: z.ZodType;
}

/**
 * Returns the configurations of all registered steps and sources in a document.
 */
export function configurationsOf(
  spec: Cursor,
  registry: DocumentRegistry,
): Configuration[] {
  const stages = spec.get('stages').items();
  const subscriptions = spec
    .get('origins')
    .items()
    .flatMap(origin => origin.get('subscriptions').items())
    .flatMap(subscription => subscription.entries())
    .map(([uses, config]) => ({
      config,
      schema: registry.freightSources.get(uses)?.schema,
    }));
  const steps = [
    ...spec
      .get('tasks')
      .entries()
      .map(([, bundle]) => bundle.get('steps')),
    ...stages.flatMap(stage => [
      stage.get('promotion').get('steps'),
      stage.get('verification').get('tasks'),
      stage.get('promotionTasks'),
    ]),
  ]
    .flatMap(list => list.items())
    .map(step => ({
      config: step.get('with'),
      schema: registry.steps.get(step.get('uses').text ?? '')?.schema.config,
    }));
  return [
    ...withSchemas([...subscriptions, ...steps]),
    ...sourcesIn(
      stages.flatMap(stage => stage.get('conditions').items()),
      registry,
    ),
    ...gateConfigurations(
      stages.flatMap(stage => stage.get('gates').items()),
      registry,
    ),
  ];
}

/** Returns the configurations of the check gates among `gates`. */
function gateConfigurations(
  gates: Cursor[],
  registry: Pick<DocumentRegistry, 'conditionSources'>,
): Configuration[] {
  return sourcesIn(
    gates.map(gate => gate.get('check')),
    registry,
  );
}

function sourcesIn(
  cursors: Cursor[],
  { conditionSources }: Pick<DocumentRegistry, 'conditionSources'>,
): Configuration[] {
  return withSchemas(
    cursors.map(cursor => ({
      config: cursor.get('with'),
      schema: conditionSources.get(cursor.get('uses').text ?? '')?.schema,
    })),
  );
}

function withSchemas(
  configurations: Array<{ config: Cursor; schema?: z.ZodType }>,
): Configuration[] {
  return configurations.flatMap(({ config, schema }) =>
    schema && config.isMap ? { config, schema } : [],
  );
}

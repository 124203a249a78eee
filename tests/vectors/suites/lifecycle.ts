import {
  aggregatePhase,
  aggregateRun,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { readStage, requestedOrigins } from '../lib/documents';
import { DEFAULT_ORIGIN } from '../lib/freight';
import { stageEventSchema, StageRunSimulation } from '../lib/stageRun';
import { defineSuite } from '../lib/Suite';
import { task, taskState } from '../lib/tasks';
import { instant } from '../lib/values';

/** The current state of a run's phases. */
const phasesInput = z.strictObject({
  phases: z.record(z.string(), z.array(task)),
});

/** A stage that freight enters, and the events that follow. */
const eventsInput = z.strictObject({
  stage: z.looseObject({ name: z.string() }),
  happens: z.array(stageEventSchema).default([]),
});

export const lifecycle = defineSuite({
  input: z.union([phasesInput, eventsInput]),
  expect: z.strictObject({
    overall: z
      .enum(['Progressing', 'Succeeded', 'Failed', 'Superseded'])
      .optional(),
    states: z.record(z.string(), taskState).optional(),
    /** Tasks of the current round, by name. */
    tasks: z.record(z.string(), taskState).optional(),
    verified: z.boolean().optional(),
    /** Whether a user request was rejected. */
    refused: z.boolean().optional(),
    /** When the engine reconciles next if nothing else happens. */
    wakeAt: instant.nullable().optional(),
  }),
  run: input => ('phases' in input ? aggregate(input) : simulate(input)),
});

function aggregate({ phases }: z.output<typeof phasesInput>) {
  const { overall, phases: ended } = aggregateRun(
    Object.entries(phases).map(([name, tasks]) => ({
      name,
      state: aggregatePhase(tasks),
    })),
  );
  return {
    overall,
    states: Object.fromEntries(ended.map(({ name, state }) => [name, state])),
  };
}

function simulate({ stage, happens }: z.output<typeof eventsInput>) {
  const read = (document: typeof stage) =>
    readStage(document, [...requestedOrigins(document), DEFAULT_ORIGIN]);
  const simulation = new StageRunSimulation(read(stage), changes =>
    read({ ...stage, ...changes }),
  );
  happens.forEach(event => simulation.handle(event));
  return simulation.result();
}

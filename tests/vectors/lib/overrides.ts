import {
  Override,
  Pipeline,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  gateFingerprint,
  PipelineSnapshot,
  stageGates,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { readPipeline } from './documents';
import { instant } from './values';

/** Default duration of an override, longer than any case needs. */
const DEFAULT_DURATION_MS = 24 * 60 * 60 * 1000;

const gateDocument = z.record(z.string(), z.unknown());

/**
 * An override. It applies to the gate's current definition unless `was` is set.
 */
export const overrideSchema = z
  .strictObject({
    /**
     * One gate. Use `gates` for several, or `freeze` for an administrator's
     * freeze.
     */
    gate: z.string().optional(),
    gates: z.array(z.string()).optional(),
    freeze: z.string().optional(),
    by: z.string().default('user:default/somebody'),
    reason: z.string().default('No reason was given.'),
    at: instant.optional(),
    expiresAt: instant.optional(),
    stage: z.string().optional(),
    freight: z.string().optional(),
    fingerprint: z.string().optional(),
    /** The gate's earlier definition, in document syntax. */
    was: gateDocument.optional(),
  })
  .refine(
    ({ gate, gates, freeze }) => (gate ?? gates ?? freeze) !== undefined,
    'needs `gate`, `gates` or `freeze`',
  );

export function readOverrides(
  given: Array<z.output<typeof overrideSchema>>,
  about: {
    pipeline: Pick<Pipeline, 'stages'>;
    stage: Stage;
    freight: string;
    now: string;
    freezes: PipelineSnapshot['freezes'];
  },
): Override[] {
  const named = given.flatMap(({ gate, gates = [], freeze, ...override }) => [
    ...[gate ?? [], gates].flat().map(name => ({ ...override, gate: name })),
    ...(freeze === undefined
      ? []
      : [{ ...override, gate: `freeze/${freeze}` }]),
  ]);
  return named.map(({ was, ...override }, index): Override => {
    const stage =
      about.pipeline.stages.find(({ name }) => name === override.stage) ??
      about.stage;
    const gate = stageGates(
      { mandatoryGates: {}, freezes: about.freezes },
      stage,
    ).find(({ id }) => id === override.gate);
    return {
      ...override,
      id: String(index).padStart(6, '0'),
      stage: override.stage ?? about.stage.name,
      freight: override.freight ?? about.freight,
      fingerprint:
        override.fingerprint ??
        (was ? fingerprintOf(was, override.gate) : (gate?.fingerprint ?? '')),
      at: override.at ?? about.now,
      expiresAt:
        override.expiresAt ??
        new Date(Date.parse(about.now) + DEFAULT_DURATION_MS).toISOString(),
    };
  });
}

function fingerprintOf(gate: Record<string, unknown>, name: string): string {
  const { stages } = readPipeline({
    stages: [{ name: 'stage', gates: [{ name, ...gate }] }],
  });
  return gateFingerprint(stages[0].gates[0]);
}

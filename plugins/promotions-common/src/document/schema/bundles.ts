import { z } from 'zod';
import { nameField, parameterNameField } from './fields';
import { stepsField } from './steps';

/** Maximum number of bundles per pipeline. */
export const MAX_BUNDLES = 100;

const parameterSchema = z
  .strictObject({
    description: z.string().describe('Human-readable description.').optional(),
    default: z
      .json()
      .describe('Default value. `${{ }}` contains a CEL expression.')
      .optional(),
    required: z
      .boolean()
      .describe(
        'Whether a value must be passed. Default: true, unless there is a `default`. An omitted parameter without a default is `null`.',
      )
      .optional(),
  })
  .describe('A parameter of a bundle.');

const bundleSchema = z
  .strictObject({
    description: z.string().describe('Human-readable description.').optional(),
    parameters: z
      .record(parameterNameField('Name of the parameter.'), parameterSchema)
      .describe(
        'Parameters of the bundle. Values are passed in `with`, and steps read them as `parameters.<name>`.',
      )
      .optional(),
    steps: stepsField('Steps to run, in order.').min(1, {
      error: 'A bundle needs at least one step.',
    }),
  })
  .describe('A bundle of steps. Use it with `uses: task:<name>`.');

export const bundlesField = z
  .record(nameField('Name of the bundle.'), bundleSchema)
  .refine(bundles => Object.keys(bundles).length <= MAX_BUNDLES, {
    error: `There are more than ${MAX_BUNDLES} bundles. Remove unused ones.`,
  })
  .meta({
    description:
      'Bundles of steps that several stages can share. Use them with `uses: task:<name>`.',
    maxProperties: MAX_BUNDLES,
  });

/** A step bundle as written in a document. */
export type BundleDocument = z.input<typeof bundleSchema>;

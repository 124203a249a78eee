import { z } from 'zod';
import { milliseconds } from '../../document/durations';
import { durationField, nameField } from '../../document/schema/fields';
import { VerifiedInGate } from '../../model';
import { GateKind } from '../GateKind';
import { verifiedInRule } from './rule';

const schema = z
  .strictObject({
    environment: nameField('Name of the environment.'),
    soak: durationField(
      'How long the freight must have been there. Default: no time.',
    ).optional(),
  })
  .describe(
    'Requires that a stage has deployed the freight to an environment and verified it, whatever the stage is called.',
  );

export const verifiedInKind: GateKind<VerifiedInGate, typeof schema> = {
  schema,
  normalize: ({ environment, soak }) => ({
    environment,
    soak: milliseconds(soak, 0),
  }),
  rule: verifiedInRule,
};

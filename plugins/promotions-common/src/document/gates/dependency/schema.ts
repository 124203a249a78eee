import { z } from 'zod';
import { constraintField, nameField, relationField } from '../../schema/fields';

export const dependencyGateSchema = z
  .strictObject({
    relation: relationField(
      'Type of the relation to the other entities, such as `dependsOn`.',
    ),
    stage: nameField(
      'Stage in the pipelines of these entities. Entities without such a stage are ignored, except a component that is not in the catalog.',
    ),
    constraint: constraintField(
      'Semantic version range that their version must satisfy, such as `^2.1.0`.',
    ).optional(),
  })
  .describe(
    'Requires that the last promotion to a stage of each related entity succeeded, and that none is running.',
  );

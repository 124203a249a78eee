import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { KubeObject } from '../cluster';
import { assertOwnedByStage } from '../watch/objects';

export type PreflightContext<TConfig> = Parameters<
  NonNullable<StepRunner<TConfig>['preflight']>
>[0];

/** Describes the first object whose annotations do not name the stage. */
export function findUnassigned(
  kind: string,
  objects: KubeObject[],
  context: PreflightContext<unknown>,
): string | undefined {
  try {
    objects.forEach(object => assertOwnedByStage(kind, object, context));
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

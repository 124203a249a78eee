import {
  ConditionReport,
  OutboundNeeds,
  SeenDeployment,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { KubeObject, objectName, placeFields } from '../cluster';

/** Where an object of Argo CD or Flux is. */
export interface ObjectPlace {
  cluster: string;
  namespace: string;
  name: string;
}

export const objectFields = { ...placeFields, name: objectName };

export function needsObject({
  cluster,
  namespace,
  name,
}: ObjectPlace): OutboundNeeds {
  return { clusters: [{ cluster, namespace, name }] };
}

/** One, or one for each origin. */
export function revisionFromField(pattern: RegExp, message: string) {
  const one = z.string().max(300).regex(pattern, message);
  return z
    .union([one, z.array(one).max(10)])
    .default('revision')
    .describe('What is reported as deployed.');
}

export function notFound(
  kind: string,
  { cluster, namespace, name }: ObjectPlace,
): ConditionReport & { message: string } {
  return {
    status: 'False',
    reason: 'NotFound',
    message: `There is no ${kind} ${namespace}/${name} in cluster ${cluster}.`,
  };
}

export function seenAt(
  { cluster, namespace, name }: ObjectPlace,
  phase: SeenDeployment['phase'],
  revisions: string[],
): SeenDeployment {
  return { place: `${cluster}/${namespace}/${name}`, phase, revisions };
}

/** Of a failure for which the controller does not tell what `revisionFrom` selects. */
export function suspectedAt(
  place: ObjectPlace,
  suspects: string[],
): SeenDeployment {
  return { ...seenAt(place, 'Failed', []), suspects };
}

/** Controllers quote the addresses of repositories, with what credentials they hold. */
export function controllerText(text = ''): string {
  return text.replace(/:\/\/[^\s/]*@/g, '://').slice(0, 800);
}

/** The value of `promotions.<key>`, also in the form that Flux sends with events. */
export function annotationOf(
  { metadata: { annotations = {} } }: KubeObject,
  key: string,
): string | undefined {
  return (
    annotations[`promotions.${key}`] ??
    annotations[`event.toolkit.fluxcd.io/promotions.${key}`]
  );
}

/**
 * The objects of all teams often share a namespace, and so a grant. Each has to
 * name the stage that may change it, by the annotations that events use.
 *
 * @throws TerminalError
 */
export function assertConsent(
  kind: string,
  object: KubeObject,
  { pipeline, stage }: Pick<StepContext<unknown>, 'pipeline' | 'stage'>,
) {
  const { namespace, name } = object.metadata;
  const said = (key: string) => annotationOf(object, key);
  const missing = [
    said('entityRef')?.toLowerCase() !== pipeline.entityRef.toLowerCase() &&
      `promotions.entityRef: ${pipeline.entityRef}`,
    said('stage') !== stage.name && `promotions.stage: ${stage.name}`,
    ![undefined, pipeline.name, pipeline.id].includes(said('pipeline')) &&
      `promotions.pipeline: ${pipeline.name}`,
  ].filter(Boolean);
  if (missing.length > 0) {
    throw new TerminalError(
      `${kind} ${namespace}/${name} does not belong to this stage. If it should, annotate it with "${missing.join(
        '" and "',
      )}".`,
    );
  }
}

import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionReport,
  OutboundNeeds,
  SeenDeployment,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { condenseError } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { KubeObject, objectName, locationFields } from '../cluster';

/** The location of an Argo CD or Flux object. */
export interface ObjectLocation {
  cluster: string;
  namespace: string;
  name: string;
}

export const objectFields = { ...locationFields, name: objectName };

export function needsObject({
  cluster,
  namespace,
  name,
}: ObjectLocation): OutboundNeeds {
  return { clusters: [{ cluster, namespace, name }] };
}

/** Schema of `revisionFrom`: one value, or one per freight origin. */
export function revisionFromField(pattern: RegExp, message: string) {
  const item = z.string().max(300).regex(pattern, message);
  return z
    .union([item, z.array(item).max(10)])
    .default('revision')
    .describe('The revision to report as deployed.');
}

export function notFound(
  kind: string,
  { cluster, namespace, name }: ObjectLocation,
): ConditionReport & { message: string } {
  return {
    status: 'False',
    reason: 'NotFound',
    message: `${kind} ${namespace}/${name} not found in cluster ${cluster}.`,
  };
}

export function seenAt(
  { cluster, namespace, name }: ObjectLocation,
  phase: SeenDeployment['phase'],
  revisions: string[],
): SeenDeployment {
  return { place: `${cluster}/${namespace}/${name}`, phase, revisions };
}

/**
 * Builds a failed deployment for which the controller does not report the
 * revision that `revisionFrom` selects.
 */
export function suspectedAt(
  location: ObjectLocation,
  suspects: string[],
): SeenDeployment {
  return { ...seenAt(location, 'Failed', []), suspects };
}

const MAX_TEXT_LENGTH = 800;

/**
 * Strips credentials from the URLs that controllers quote, and shortens the
 * text in the middle, because wrapped errors end with their cause.
 */
export function controllerText(text = ''): string {
  const safe = condenseError(text.replace(/:\/\/[^\s/]*@/g, '://'));
  const half = MAX_TEXT_LENGTH / 2;
  return safe.length > MAX_TEXT_LENGTH
    ? `${safe.slice(0, half - 1)}…${safe.slice(-half)}`
    : safe;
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

/** The patterns of the entities that may wait for a Flux object, besides its owner. */
export function sharedWith(object: KubeObject): string[] {
  return annotationOf(object, 'sharedWith')?.match(/[^\s,]+/g) ?? [];
}

/** @throws TerminalError if the object's annotations do not name this stage */
export function assertOwnedByStage(...args: Parameters<typeof findUnassigned>) {
  const problem = findUnassigned(...args);
  if (problem) {
    throw new TerminalError(problem);
  }
}

/**
 * Describes an object whose annotations do not name this stage. Teams often
 * share a namespace, and therefore a grant. Events use the same annotations.
 */
export function findUnassigned(
  kind: string,
  object: KubeObject,
  {
    pipeline,
    stage,
  }: Pick<StepContext<unknown>, 'pipeline'> & { stage: { name: string } },
): string | undefined {
  const { namespace, name } = object.metadata;
  const annotation = (key: string) => annotationOf(object, key);
  const entityRef = pipeline.entityRef.toLowerCase();
  const isOwner = annotation('entityRef')?.toLowerCase() === entityRef;
  // Requesting a reconciliation changes nothing that Flux would not do anyway.
  const mayShare = kind !== 'Application';
  const isGuest =
    mayShare &&
    sharedWith(object).some(pattern =>
      matchesGlob(pattern.toLowerCase(), entityRef),
    );
  const shouldShare =
    mayShare && (annotation('entityRef') || annotation('sharedWith'));
  if (!isOwner && !isGuest && shouldShare) {
    return `${kind} ${namespace}/${name} does not belong to this stage. If it deploys several components, add ${pipeline.entityRef} to its annotation "promotions.sharedWith".`;
  }
  const missing = [
    !isOwner && !isGuest && `promotions.entityRef: ${pipeline.entityRef}`,
    (annotation('stage') ?? (isGuest && stage.name)) !== stage.name &&
      `promotions.stage: ${stage.name}`,
    (isOwner || !isGuest) &&
      ![undefined, pipeline.name, pipeline.id].includes(
        annotation('pipeline'),
      ) &&
      `promotions.pipeline: ${pipeline.name}`,
  ].filter(Boolean);
  return missing.length > 0
    ? `${kind} ${namespace}/${name} does not belong to this stage. To assign it, annotate it with "${missing.join(
        '" and "',
      )}".`
    : undefined;
}

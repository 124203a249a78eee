import {
  OutboundNeeds,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { objectName, locationFields } from '../cluster';
import { labelSelector } from '../watch/labelSelector';
import { notFound } from '../watch/objects';

/** Each match gets a health check, and is read every time a step polls. */
const MAX_MATCHES = 20;

export const selectionFields = {
  ...locationFields,
  cluster: locationFields.cluster.describe(
    "Name of a cluster in Backstage's Kubernetes plugin, or of an Argo CD instance in `promotions.argocd.instances`.",
  ),
  name: objectName.optional().describe('Name of the Application.'),
  selector: labelSelector
    .optional()
    .describe('Labels of the Applications, instead of `name`.'),
};

export type Selection = z.output<z.ZodObject<typeof selectionFields>>;

/** Arguments for `refine`. */
export const NAME_OR_SELECTOR = [
  ({ name, selector }: Selection) =>
    (name === undefined) !== (selector === undefined),
  'needs either name or selector',
] as const;

export function needsSelection({
  cluster,
  namespace,
  name,
  selector,
}: Selection): OutboundNeeds {
  return { clusters: [{ cluster, namespace, name, selector }] };
}

/** @throws TerminalError if the selection matches no Application, or too many */
export function assertMatches(selection: Selection, count: number) {
  const mismatch = findMismatch(selection, count);
  if (mismatch) {
    throw new TerminalError(mismatch);
  }
}

/** Describes a selection that matches no Application, or too many. */
export function findMismatch(
  { cluster, namespace, name, selector }: Selection,
  count: number,
): string | undefined {
  const place = `in namespace ${namespace} of cluster ${cluster}`;
  if (count === 0) {
    return name
      ? notFound('Application', { cluster, namespace, name }).message
      : `No Application ${place} matches the selector "${selector}". Check the selector and the labels.`;
  }
  return count > MAX_MATCHES
    ? `${count} Applications ${place} match the selector "${selector}". The limit is ${MAX_MATCHES}; use a narrower selector.`
    : undefined;
}

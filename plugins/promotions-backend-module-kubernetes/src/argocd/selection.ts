import {
  OutboundNeeds,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { objectName, locationFields } from '../cluster';
import { labelSelector } from '../watch/labelSelector';

/** Each match gets a health check, and is read every time a step polls. */
const MAX_MATCHES = 20;

export const selectionFields = {
  ...locationFields,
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

/** @throws TerminalError if the selector matches no Applications or too many */
export function assertMatches(
  { cluster, namespace, selector }: Selection,
  count: number,
) {
  const place = `in namespace ${namespace} of cluster ${cluster}`;
  if (count === 0) {
    throw new TerminalError(
      `No Application ${place} matches the selector "${selector}". Check the selector and the labels.`,
    );
  }
  if (count > MAX_MATCHES) {
    throw new TerminalError(
      `${count} Applications ${place} match the selector "${selector}". The limit is ${MAX_MATCHES}; use a narrower selector.`,
    );
  }
}

import { InputError } from '@backstage/errors';
import {
  operations,
  OperationTypes,
  PendingEvent,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { canonicalRef } from '../../../lib/entityRef';
import { parseAs } from '../../../lib/http/parse';
import { EventFormat, ConfiguredSender } from '../Sender';
import { readArgoCd } from './argocd';
import { readFlux } from './flux';
import { ReadEvent, ParsedBody } from './ParsedBody';

/** A deployment event as it was sent, with what its images say about it. */
export type SentEvent = OperationTypes<
  typeof operations.receiveDeploymentEvent
>['body'] &
  Pick<
    PendingEvent,
    'expected' | 'imageMatch' | 'applied' | 'diagnosis' | 'isManifestCommit'
  >;

/** A parsed body whose event has been validated. */
export type ValidatedBody = ReadEvent<SentEvent> | { ignored: string };

const READERS: Record<
  EventFormat,
  (body: unknown, sender: ConfiguredSender) => ParsedBody
> = {
  promotions: body => ({ event: body }),
  flux: readFlux,
  argocd: readArgoCd,
};

/** Keys that identify the body of each controller. */
const FORMAT_MARKERS = [
  { of: 'flux', key: 'involvedObject', called: 'Flux' },
  { of: 'argocd', key: 'application', called: 'Argo CD' },
] as const;

/**
 * @throws InputError if the body has another format than the sender is
 * configured for
 */
function assertFormatMatches(
  format: EventFormat,
  body: unknown,
  { name }: ConfiguredSender,
): void {
  const has = (key: string) =>
    typeof body === 'object' && body !== null && Object.hasOwn(body, key);
  const found = FORMAT_MARKERS.filter(({ key }) => has(key));
  if (found.length === 1 && found[0].of !== format) {
    const [{ of, called }] = found;
    throw new InputError(
      `Received an event from ${called}, but sender ${name} is configured for another format. Set \`format: ${of}\` for it in the configuration.`,
    );
  }
}

/**
 * Parses and validates a body in the given format.
 *
 * @throws InputError if the body is malformed
 * @throws EventRefusedError if it cannot be mapped to a pipeline, stage and
 * target
 */
export function readFormat(
  format: EventFormat,
  body: unknown,
  sender: ConfiguredSender,
): ValidatedBody {
  assertFormatMatches(format, body, sender);
  const read = READERS[format](body, sender);
  if ('ignored' in read) {
    return read;
  }
  const event = parseEvent(read.event);
  event.entityRef &&= canonicalRef(event.entityRef, 'entityRef');
  const { details, ...rest } = read;
  return { ...rest, event: { ...event, ...details } };
}

/** @throws InputError naming the invalid field */
export function parseEvent(event: unknown): SentEvent {
  return parseAs(operations.receiveDeploymentEvent.body!, event);
}

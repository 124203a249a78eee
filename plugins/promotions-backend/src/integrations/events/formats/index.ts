import { InputError } from '@backstage/errors';
import {
  OperationTypes,
  operations,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { parseAs } from '../../../lib/http/parse';
import type { SeenRevisions } from '../../probes/RevisionMatcher';
import { EventFormat, KnownSender } from '../Sender';
import { readArgoCd } from './argocd';
import { readFlux } from './flux';

/** A deployment event as it was sent. */
export type SentEvent = OperationTypes<
  typeof operations.receiveDeploymentEvent
>['body'];

export interface ReadEvent<TEvent> {
  event: TEvent;
  /** Set if the revision to report depends on the stage's promotions. */
  candidates?: SeenRevisions;
}

/** What a body says: a deployment event, which is still to be checked, or nothing of one. */
export type Reading = ReadEvent<unknown> | { ignored: string };

/** The same of an event that is what it should be. */
export type CheckedReading = ReadEvent<SentEvent> | { ignored: string };

const READERS: Record<
  EventFormat,
  (body: unknown, sender: KnownSender) => Reading
> = {
  promotions: body => ({ event: body }),
  flux: readFlux,
  argocd: readArgoCd,
};

/** What a body of each controller has, and no other. */
const MARKS = [
  { of: 'flux', key: 'involvedObject', called: 'Flux' },
  { of: 'argocd', key: 'application', called: 'Argo CD' },
] as const;

/** @throws InputError where the sender has the format of somebody else */
function assertNoOther(
  format: EventFormat,
  body: unknown,
  { name }: KnownSender,
): void {
  const has = (key: string) =>
    typeof body === 'object' && body !== null && Object.hasOwn(body, key);
  const found = MARKS.filter(({ key }) => has(key));
  if (found.length === 1 && found[0].of !== format) {
    const [{ of, called }] = found;
    throw new InputError(
      `This is an event of ${called}, but the sender ${name} is configured for another format. Set \`format: ${of}\` for it in the configuration.`,
    );
  }
}

/**
 * Reads what a sender of this format has sent.
 *
 * @throws InputError when it is not understood
 * @throws EventRefusedError when it does not say what it is about
 */
export function readFormat(
  format: EventFormat,
  body: unknown,
  sender: KnownSender,
): CheckedReading {
  assertNoOther(format, body, sender);
  const read = READERS[format](body, sender);
  return 'ignored' in read
    ? read
    : { ...read, event: checkedEvent(read.event) };
}

/** @throws InputError that names the field */
export function checkedEvent(event: unknown): SentEvent {
  return parseAs(operations.receiveDeploymentEvent.body!, event);
}

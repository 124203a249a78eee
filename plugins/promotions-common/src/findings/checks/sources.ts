import { toMillis } from '../../lib/time/instant';
import { Check, Draft, draft } from '../Draft';
import { StageFacts } from '../stageFacts';
import { MIN_ALERT_DELAY_MS } from './health';

/** Reports each shared system that cannot be read, once. */
export const checkOutages: Check = (facts, now) => {
  const all: Array<Draft['cause'] & { since?: string }> = [
    ...facts.health.map(it => ({
      system: it.diagnosis?.outage,
      since: it.lastTransitionAt,
      message: it.message,
    })),
    ...(facts.desired ?? []).map(it => ({ ...it.outage, message: it.error })),
    ...directNotes(facts).map(it => ({ ...it, system: it.outage })),
  ];
  return all
    .filter(it => it.system && it === all.find(o => o.system === it.system))
    .map(({ system, since, message, origin }) =>
      draft('outage', {
        since,
        cause: { system, message, origin },
        needs: isDue(since, now) ? 'administrators' : 'nobody',
      }),
    );
};

/** Reports origins from which no version arrives, in the stages that take them first. */
export const checkOrigins: Check = (facts, now) =>
  directNotes(facts)
    .filter(({ failed, waiting }) => failed || waiting)
    .map(({ origin, message, failed, since, outage: system }) =>
      draft(failed ? 'originFailing' : 'originWaiting', {
        since,
        cause: system ? { origin, system } : { origin, message },
        needs: failed && !system && isDue(since, now) ? 'owners' : 'nobody',
      }),
    );

/** Returns the times at which the results of these checks change by themselves. */
export function sourceDueTimes(facts: StageFacts, now: number): number[] {
  return [...checkOutages(facts, now), ...checkOrigins(facts, now)].flatMap(
    ({ since }) => (since ? toMillis(since) + MIN_ALERT_DELAY_MS : []),
  );
}

function isDue(since: string | undefined, now: number): boolean {
  return since === undefined || toMillis(since) + MIN_ALERT_DELAY_MS <= now;
}

function directNotes({ originNotes, requests }: StageFacts) {
  return originNotes.filter(({ origin }) =>
    requests.some(it => it.origin === origin && it.sources.direct),
  );
}

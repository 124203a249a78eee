import { OutboxMessage } from '../../../../database/types/outboxMessages';
import {
  findingKindOf,
  notificationKind,
} from '../../../../integrations/notifications/kinds';
import type { Simulation } from './Simulation';
import { PROGRESS_DEADLINE, SECOND, Site } from './world';

const GOOD_NEWS = ['promotion.succeeded', 'release.succeeded'];
/** Longer than any fault of the world that ends by itself. */
const MAX_WAIT = 900 * SECOND;

/**
 * Once events stop and time passes, every stage is settled, waits for a person
 * or a time, or has notified somebody since its last change.
 */
export async function checkNoSilence(simulation: Simulation) {
  const { referee, sites } = simulation;
  for (const site of sites) {
    const end = simulation.now + MAX_WAIT;
    const hasBeenQuiet = () =>
      simulation.now - (site.desired?.at ?? 0) > 2 * PROGRESS_DEADLINE ||
      simulation.now > end;
    let notified = await notificationsOf(simulation, site);
    const isSilent = () => !isAtRest(simulation, site) && !notified.length;
    while (isSilent() && !hasBeenQuiet()) {
      await simulation.wait(30);
      notified = await notificationsOf(simulation, site);
    }
    referee.expect(!isSilent(), site, 'is unsettled, and nobody was notified.');
    if (notified.join() === 'stalled' && !isAtRest(simulation, site)) {
      simulation.note('onlyStalled', site.name);
    }
  }
  referee.assertNoViolation();
}

/** A pending request names the requirement that it waits for. */
function isAtRest({ referee, now }: Simulation, site: Site): boolean {
  const { desired, targets, verified, requiredTargets } = site;
  const working = targets.filter(
    target =>
      target.running?.version === desired?.version &&
      site.sample(target, now)?.status !== 'False',
  );
  return (
    referee.open(site).every(it => it.phase === 'Pending' && it.message) &&
    (!desired ||
      (verified.has(desired.version) && working.length >= requiredTargets))
  );
}

/** Nothing sends the outbox here, so it has every message of the day. */
async function notificationsOf({ backend }: Simulation, site: Site) {
  const entries: string[] = await backend
    .knex('outbox')
    .whereNotNull('entry')
    .where('created_at', '>=', site.desired?.at ?? 0)
    .pluck('entry');
  return entries
    .map(entry => JSON.parse(entry) as OutboxMessage)
    .filter(it => it.stage === site.name && notificationKind(it))
    .map(it => findingKindOf(it) ?? it.kind)
    .filter(kind => !GOOD_NEWS.includes(kind));
}

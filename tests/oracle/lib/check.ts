import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { Portal } from './Portal';
import { findViolations } from './rules';
import { Service } from './Service';
import { canKnowGit, canSeePods, findKind, StageName, STAGES } from './setup';
import { Claims, describeClaims, readSurfaces } from './surfaces';
import { describeTruth, Truth } from './truth';

const POLL_INTERVAL_MS = 2000;

/**
 * How long git and the cluster must be unchanged before a board can count as true.
 * Otherwise, it could pass only because the backend has not yet reacted to the event.
 */
const MIN_DELAY_MS = 6000;

/** How long a board may be wrong after the last change of git or the cluster, or after a restart. */
const MAX_DELAY_MS = 90_000;

/**
 * Added to the delay if Promotions must wait for a minute by design: to infer what runs
 * without seeing the pods, or to trust a version whose canary was aborted.
 */
const EXTRA_DELAY_MS = 60_000;

/** The result of comparing one service's surfaces with git and the pods. */
export interface Verdict {
  /** Empty if the board is true. */
  violations: string[];
  /** For each stage with a violation, its true state and what each surface said. */
  evidence: string[];
}

/** Polls until all surfaces agree with git and the pods, or until the delay ends. */
export async function checkService(
  service: Service,
  portal: Portal,
): Promise<Verdict> {
  const readTruths = async () => {
    const [dev, prod] = await Promise.all([
      service.dev.read(),
      service.prod.read(),
    ]);
    return { dev, prod };
  };
  let truths = await readTruths();
  let changedAt = Date.now();
  for (;;) {
    await sleep(POLL_INTERVAL_MS);
    const { delayMs, claims } = await readClaims(service, portal, changedAt);
    // Compare only if the truth was the same before and after reading the surfaces.
    const latest = await readTruths();
    if (!isDeepStrictEqual(latest, truths)) {
      truths = latest;
      changedAt = Date.now();
    } else if (claims) {
      service.dev.recordUnready(truths.dev);
      service.prod.recordUnready(truths.prod);
      const verdict = compare(service, truths, claims);
      const isLate = delayMs >= findMaxDelay(service, truths.dev);
      if (verdict.violations.length === 0 || isLate) {
        return verdict;
      }
    }
  }
}

/** Reads the surfaces, unless the last change or restart is too recent. */
function readClaims(service: Service, portal: Portal, changedAt: number) {
  return portal.useInTurn(service, async session => {
    const delayMs = Date.now() - Math.max(changedAt, portal.startedAt);
    const isDue = delayMs >= MIN_DELAY_MS;
    const claims = isDue && (await readSurfaces(session, service.name));
    return { delayMs, claims };
  });
}

function findMaxDelay({ setup, dev }: Service, { inTemplate }: Truth) {
  const mustWait = !canSeePods(setup) || dev.past.aborted.has(inTemplate);
  return MAX_DELAY_MS + (mustWait ? EXTRA_DELAY_MS : 0);
}

function compare(
  service: Service,
  truths: Record<StageName, Truth>,
  claims: Record<StageName, Claims>,
): Verdict {
  const verdict: Verdict = { violations: [], evidence: [] };
  for (const stage of STAGES) {
    const violations = findViolations({
      truth: truths[stage],
      past: service[stage].past,
      claims: claims[stage],
      isExternal: findKind(service.setup, stage) !== 'promoted',
      canSeePods: canSeePods(service.setup),
      canKnowGit: canKnowGit(service.setup, stage),
    });
    if (violations.length > 0) {
      verdict.violations.push(...violations);
      verdict.evidence.push(
        `${stage}: ${describeTruth(truths[stage])}`,
        ...describeClaims(claims[stage]).map(line => `  ${line}`),
      );
    }
  }
  return verdict;
}

import { PromotionPhase } from '@promotions/backstage-plugin-promotions-common';
import {
  abortedBy,
  isPassedOver,
  listed,
  promotionPhase,
  supersededBy,
  targetPhases,
  targetsLeftOpen,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { Withdrawal } from '@promotions/backstage-plugin-promotions-node';
import { messageOf } from '../../lib/messageOf';
import { desiredStateAfter } from './desiredState';
import { haltOf } from './halt';
import { EndPhase, WorkPass, WorkEnd } from './pass';
import { closeUnreplacedRequests } from '../pullRequests/staleRequests';
import { promotionUrl, toWithdraw, withdraw } from '../pullRequests/withdraw';
import { definitionOf, nameOf, saidBy } from '../../engine/work/work';

/** Targets that failed, of which the message of the work says why. */
const MOST_TOLD = 3;

/** How a pass ended: with the work, or with something to wait for. */
export type PassResult =
  | { phase: EndPhase }
  | { phase: 'Running'; wakeAt: string };

/**
 * Ends work whose steps have all ended. What they have left open for something
 * that failed is taken back before.
 */
export async function finish(pass: WorkPass): Promise<PassResult> {
  const { host, workDirs } = pass;
  const { promotion, requiredTargets } = pass.plan.stage;
  const phase = promotionPhase(promotion.steps, pass.steps, requiredTargets);
  if (phase === 'Running') {
    throw new Error(`Work whose steps have ended cannot be ${phase}`);
  }
  const message = messageFor(pass, phase);
  const open = toWithdraw(pass, phase);
  const again = { phase: 'Running', wakeAt: host.now().toISOString() } as const;
  if (open.length > 0) {
    if (haltOf(host.halt) && !pass.abortRequestedBy) {
      // Who asked for the abort is known to the next look.
      return again;
    }
    await withdraw(pass, open, withdrawalOf(pass));
    if (haltOf(host.halt)?.kind === 'stop') {
      return again;
    }
  }
  if (phase === 'Succeeded') {
    await closeUnreplacedRequests(pass, healthChecksOf(pass));
    if (haltOf(host.halt)?.kind === 'stop') {
      return again;
    }
  }
  await host.finish({
    phase,
    message,
    healthChecks: healthChecksOf(pass),
    desiredState:
      phase === 'Succeeded'
        ? undefined
        : desiredStateAfter(pass.steps, uses => host.runner(uses)),
  });
  // Nobody waits for that. What is left by a crash goes at the next start.
  try {
    await workDirs.remove();
  } catch (error) {
    host.logger.warn(
      `What ${pass.ref.kind} ${
        pass.ref.id
      } worked on could not be removed: ${messageOf(error)}`,
    );
  }
  return { phase };
}

/** What others say of a failure stays here, where its secrets are known. */
export function withdrawalOf(pass: WorkPass): Withdrawal {
  const { host, promotion } = pass;
  const page = supersededBy(pass) ?? promotion?.id;
  return {
    message: whyAborted(pass) ?? `${nameOf(pass)} no longer needs this.`,
    ...(page && { url: promotionUrl(host, page) }),
  };
}

/** Of several steps that watch the same condition, the last one counts. */
function healthChecksOf({ steps }: WorkPass): WorkEnd['healthChecks'] {
  const byKey = new Map(
    steps
      .filter(({ state }) => state === 'Succeeded')
      .flatMap(({ healthChecks = [] }) => healthChecks)
      .map(check => [JSON.stringify([check.type, check.target]), check]),
  );
  return [...byKey.values()];
}

/** Who or what ended it early, also where a target had failed before. */
function whyAborted(pass: WorkPass): string | undefined {
  const { abortRequestedBy: by, promotion } = pass;
  return supersededBy(pass) ? promotion?.message : by && abortedBy(by);
}

/** To which steps the work owes its phase; where targets fail, to which each does. */
function messageFor(pass: WorkPass, phase: EndPhase): string | undefined {
  if (phase === 'Aborted') {
    return whyAborted(pass) ?? 'It was aborted.';
  }
  const targets = targetPhases(pass.plan.stage.promotion.steps, pass.steps);
  if (targets.length === 0) {
    return phase === 'Succeeded' ? undefined : culprit(pass, phase);
  }
  const leftOpen = targetsLeftOpen(pass.steps);
  const succeeded = targets.filter(
    target => target.phase === 'Succeeded' && !leftOpen.includes(target.target),
  );
  const failed = targets.filter(target => target.phase !== 'Succeeded');
  if (failed.length === 0 && leftOpen.length === 0) {
    return undefined;
  }
  const told = failed
    .slice(0, MOST_TOLD)
    .map(target => culprit(pass, target.phase, target.target));
  const more = failed.length - told.length;
  return [
    ...told,
    ...(more > 0 ? [`${more} more targets did not succeed either.`] : []),
    ...(succeeded.length > 0
      ? [`${succeeded.map(({ target }) => target).join(', ')} succeeded.`]
      : []),
    ...(leftOpen.length > 0
      ? [`Did not wait for the merge in ${listed(leftOpen)}.`]
      : []),
  ].join(' ');
}

/** The first step that ended so, in one sentence. */
function culprit(
  pass: WorkPass,
  phase: PromotionPhase,
  target?: string,
): string | undefined {
  const step = pass.steps.find(
    ({ index, state }) =>
      state === phase &&
      definitionOf(pass, index).target === target &&
      !isPassedOver(definitionOf(pass, index)),
  );
  // Whoever tells of a task names it, and with that its only step.
  const isAll = pass.ref.kind === 'task' && pass.steps.length === 1;
  return step && ((isAll && step.message) || saidBy(step));
}

import {
  OutsideRevision,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  backoffDelay,
  targetPhases,
  writesOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ForgeBusyError,
  isTerminal,
  Withdrawal,
} from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../lib/messageOf';
import { createStepContext, renderConfig } from '../stepContext/context';
import { parseRevisions } from '../stepContext/reports';
import { haltOf, throwIfLost } from '../halt';
import { WorkHost, WorkSession } from '../session/session';
import { EndPhase } from '../../engine/commands/promotions/endedEntry';

/** Retry limits: attempts per step, delay between them, and total timeout. */
const MAX_ATTEMPTS = 3;
const RETRY_DELAY_MS = 1_000;
const TIMEOUT_MS = 30_000;

/**
 * Extra delay before a postponed cleanup, so that the stage's next promotion
 * runs first after the outage. It may reuse the pull request.
 */
const SUCCESSOR_HEAD_START_MS = 5_000;

/** A cleanup that fails in an outage is repeated with these delays, for about two hours. */
const OUTAGE_BACKOFF = { initialMs: 15_000, maxMs: 300_000 };
const MAX_REPEATS = 28;

/** The timers of the cleanups that wait for a forge, by work and step. */
const postponed = new Map<string, NodeJS.Timeout>();

/**
 * Returns the started steps of failed work, or of failed targets, that may have
 * left something open, such as a pull request.
 */
export function stepsToWithdraw(
  session: Pick<WorkSession, 'host' | 'plan' | 'steps' | 'predatesPause'>,
  phase: EndPhase,
): StepRecord[] {
  const { host, plan, steps } = session;
  if (session.predatesPause) {
    return [];
  }
  const failed = targetPhases(plan.stage.promotion.steps, steps).filter(
    target => target.phase !== 'Succeeded',
  );
  return steps.filter(
    ({ uses, attempts, target }) =>
      attempts > 0 &&
      host.runner(uses)?.withdraw !== undefined &&
      (phase !== 'Succeeded' || failed.some(item => item.target === target)),
  );
}

/** URL of the promotion's page, for the comment on a closed pull request. */
export function promotionUrl(
  { uiBaseUrl }: Pick<WorkHost, 'uiBaseUrl'>,
  id: string,
): string {
  return `${uiBaseUrl}/promotions/runs/${encodeURIComponent(id)}`;
}

/**
 * Asks steps to close what they left open in external systems. Failures and
 * timeouts are written to the step's log and do not keep the work from
 * finishing. After a rate limit or an outage, the cleanup is repeated in the background.
 * An effect that completed unnoticed is added to `session.steps`. If only a repeat
 * finds it, it counts as a change outside Promotions.
 *
 * @throws LeaseLostError if another worker owns the lease
 */
export async function withdraw(
  session: WorkSession,
  steps: StepRecord[],
  withdrawal: Withdrawal,
  repeats = 0,
): Promise<void> {
  const { host } = session;
  const stop = new AbortController();
  const timer = setTimeout(
    () => stop.abort(new Error('Cleanup timed out.')),
    TIMEOUT_MS,
  );
  // Keep going on an abort: it is the reason for the cleanup.
  const onHalt = () => {
    const halt = haltOf(host.halt);
    if (halt && halt.kind !== 'abort') {
      stop.abort(halt);
    }
  };
  host.halt.addEventListener('abort', onHalt);
  onHalt();
  try {
    for (const { index } of steps) {
      const { signal } = stop;
      const failure = await withdrawStep(session, index, withdrawal, signal);
      if (!failure) {
        continue;
      }
      const { error, pauseMs } = failure;
      const step = session.steps[index];
      const log = host.log.loggerFor(step, host.logger);
      if (isTerminal(error) || repeats >= MAX_REPEATS) {
        log.warn(`Cleanup failed: ${messageOf(error)}`);
      } else {
        log.info(`Cleanup postponed: ${messageOf(error)}`);
        const delayMs = pauseMs ?? backoffDelay(repeats, OUTAGE_BACKOFF);
        postpone(session, step, withdrawal, { delayMs, repeats: repeats + 1 });
      }
    }
  } finally {
    clearTimeout(timer);
    host.halt.removeEventListener('abort', onHalt);
  }
  await host.log.flush();
}

/** @returns the last error if the cleanup has failed, with the pause of a rate limit */
async function withdrawStep(
  session: WorkSession,
  index: number,
  withdrawal: Withdrawal,
  signal: AbortSignal,
): Promise<{ error: unknown; pauseMs?: number } | undefined> {
  const { host } = session;
  const step = session.steps[index];
  const runner = host.runner(step.uses);
  for (let attempt = 1; runner?.withdraw; attempt++) {
    let pauseMs: number | undefined;
    try {
      const rendered = await renderConfig(session, index, runner);
      const { mask, flow } = rendered;
      const context = createStepContext(session, {
        ...rendered,
        index,
        signal,
        replay: false,
        trace: session.plan.trace,
        withdrawing: true,
      });
      const recordRevisions = (revisions: OutsideRevision[]) => {
        const known = writesOf(session.steps)
          .filter(it => it.result === 'landed')
          .map(it => it.revision);
        const { left } = flow.redactResult({
          status: 'Succeeded',
          left: parseRevisions(mask.json(revisions), step.uses),
        });
        if (left?.some(it => !known.includes(it.revision))) {
          session.steps[index] = { ...step, left };
        }
      };
      const conditions = await runner
        .withdraw(Object.assign(context, { recordRevisions }), withdrawal)
        .catch(error => {
          if (error instanceof ForgeBusyError) {
            pauseMs = error.retryAfterMs;
          }
          throw flow.error(mask.error(error));
        });
      if (conditions?.length) {
        await host.report(step, flow.conditions(mask.json(conditions)));
      }
      break;
    } catch (error) {
      throwIfLost(host.halt);
      if (haltOf(host.halt)?.kind === 'stop') {
        break;
      }
      if (pauseMs !== undefined || attempt >= MAX_ATTEMPTS || signal.aborted) {
        return { error, pauseMs };
      }
      await sleep(RETRY_DELAY_MS, undefined, { signal }).catch(() => undefined);
    }
  }
  return undefined;
}

/** Repeats a cleanup after a pause, so that the work can end and free its stage now. */
function postpone(
  session: WorkSession,
  step: StepRecord,
  withdrawal: Withdrawal,
  { delayMs, repeats }: { delayMs: number; repeats: number },
): void {
  const key = `${session.ref.id} ${step.index}`;
  // The halt signal belongs to the lease, which ends with the work.
  const host = {
    ...withoutLease(session.host),
    halt: new AbortController().signal,
  };
  const detached = { ...session, host, steps: [...session.steps] };
  const repeat = () => {
    postponed.delete(key);
    if (!host.draining?.()) {
      withdraw(detached, [step], withdrawal, repeats).catch(error =>
        host.logger.warn(
          `Failed to clean up ${session.ref.kind} ${session.ref.id}`,
          error,
        ),
      );
    }
  };
  clearTimeout(postponed.get(key));
  postponed.set(
    key,
    setTimeout(repeat, delayMs + SUCCESSOR_HEAD_START_MS).unref(),
  );
}

/**
 * Returns the host for the cleanup of work that has ended. A cleanup is
 * idempotent, so it needs no lease.
 */
export function withoutLease(host: WorkHost): WorkHost {
  const noop = async () => {};
  return { ...host, beforeEffect: noop, report: host.reportAfterWork ?? noop };
}

import { listCanaries, StageCanary } from '../../execution/releases';
import { toMillis } from '../../lib/time/instant';
import { FindingKind } from '../../model';
import { describeCanary } from '../../model/canary';
import { Check, currentIds, Draft, draft } from '../Draft';
import { StageFacts } from '../stageFacts';

const MAX_DESCRIBED = 3;

/** Reports the unfinished Argo Rollouts, with one finding for all that need the same. */
export const checkCanaries: Check = (facts, now) => {
  const all = listCanaries(facts);
  const kinds = new Set(all.flatMap(it => classifyCanary(it) ?? []));
  return [...kinds].map(kind => {
    const alike = all.filter(it => classifyCanary(it) === kind);
    const steps = alike.flatMap(({ step }) => step ?? []);
    const [since] = alike
      .map(it => it.since ?? it.conditions[0].lastTransitionAt)
      .sort();
    const { release } = alike.find(it => it.release) ?? {};
    return draft(kind, {
      freight: currentIds(facts),
      ...release?.subject,
      since,
      cause: describeAll(alike),
      // Targets that reach the same pause one after another are notified once.
      occurrence:
        kind === 'canaryPaused' && steps.length > 0
          ? `${alike[0].revision}/${Math.min(...steps)}/${alike[0].state}`
          : since,
      ...(kind === 'canaryPaused' &&
        alike.every(({ state }) => state === 'suspended') &&
        awaitDeadline(facts, since, now)),
    });
  });
};

/** Returns the kind of finding that reports a Rollout, unless others say as much. */
export function classifyCanary({
  state,
  awaits,
  release,
}: StageCanary): FindingKind | undefined {
  if (state === 'aborted') {
    return 'canaryAborted';
  }
  if (awaits === 'finish' || awaits === 'continue') {
    return awaits === 'finish' ? 'rollbackPaused' : 'canaryPaused';
  }
  return awaits || release?.isRollback ? undefined : 'canaryRunning';
}

function describeAll(canaries: StageCanary[]): Draft['cause'] {
  const more = canaries.length - MAX_DESCRIBED;
  return {
    message: [
      ...canaries.slice(0, MAX_DESCRIBED).map(describeCanary),
      ...(more > 0 ? [`The same applies to ${more} more.`] : []),
    ].join(' '),
    conditions: [...new Set(canaries.flatMap(it => it.conditions))].map(
      ({ type, target }) => ({ type, target }),
    ),
  };
}

/** On an Application, a timed pause looks the same as one that waits for a person. */
function awaitDeadline(
  { progressDeadline }: StageFacts,
  since: string,
  now: number,
): Pick<Draft, 'dueAt' | 'needs'> {
  const dueAt = toMillis(since) + (progressDeadline ?? 0);
  return { dueAt, needs: dueAt <= now ? 'owners' : 'nobody' };
}

import {
  OTHER_CHANGE,
  targetHealth,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ConditionReport } from '@promotions/backstage-plugin-promotions-node';
import { pickSet } from '@promotions/backstage-plugin-promotions-node/internal';
import { describeFailingPods } from './pods';
import { ROLLED_OUT } from './rollout';
import { InspectedWorkload } from './WorkloadReader';

const WORST_FIRST = ['unhealthy', 'notReady', 'unknown', 'healthy'];
const MAX_NAMED = 3;

/**
 * Reports the worst status of the workloads.
 *
 * @param own - those that run the stage's version. A failure of the others is no evidence against it.
 */
export function combineHealth(
  all: InspectedWorkload[],
  own: InspectedWorkload[],
): ConditionReport {
  const unfinished = all.filter(it => it.health.status !== 'True');
  if (unfinished.length === 0) {
    return { status: 'True', reason: ROLLED_OUT, message: describe(all) };
  }
  const health = WORST_FIRST.find(it =>
    unfinished.some(other => targetHealth(other.health) === it),
  );
  const worst = unfinished.filter(it => targetHealth(it.health) === health);
  const { status, reason, diagnosis } = (
    worst.find(it => own.includes(it)) ?? worst[0]
  ).health;
  const isOthers = status === 'False' && !worst.some(it => own.includes(it));
  const failures = describeFailingPods(unfinished.map(it => it.seen));
  return {
    status,
    reason: isOthers ? OTHER_CHANGE : reason,
    message: [...failures, describe(worst)].join(' '),
    diagnosis: pickSet({
      ...diagnosis,
      resources: status === 'False' && worst.map(formatName),
    }),
    // An autoscaler's change is unobserved for a moment, which says nothing about the health.
    ...(unfinished.every(it => !it.state.progress?.isObserved) && {
      provisional: true,
    }),
  };
}

function describe(all: InspectedWorkload[]): string {
  const more = all.length - MAX_NAMED;
  return [
    ...all
      .slice(0, MAX_NAMED)
      .map(it => `${formatName(it)} ${it.health.description}.`),
    ...(more > 0 ? [`Not listed: ${more} more.`] : []),
  ].join(' ');
}

function formatName({ state }: InspectedWorkload): string {
  return `${state.kind} ${state.name}`;
}

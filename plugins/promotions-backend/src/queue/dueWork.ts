import { Store } from '../database/Store';
import { DueWork } from './WorkQueue';

/** Reads due pipelines, trains, promotions and tasks from the store. */
export function dueWork(
  store: Pick<
    Store,
    | 'postponeWakeUps'
    | 'duePipelines'
    | 'dueTrains'
    | 'nextWakeAt'
    | 'claimableWork'
    | 'nextWorkAt'
  >,
): DueWork {
  return {
    due: async (now, limit) => {
      await store.postponeWakeUps(now);
      const [pipelines, trains, work] = await Promise.all([
        store.duePipelines(now, limit),
        store.dueTrains(limit),
        store.claimableWork(now, limit),
      ]);
      return [
        ...pipelines.map(id => ({ kind: 'pipeline' as const, id })),
        ...trains.map(id => ({ kind: 'train' as const, id })),
        ...work,
      ];
    },
    nextDueAt: async now => {
      const instants = await Promise.all([
        store.nextWakeAt(now),
        store.nextWorkAt(now),
      ]);
      return instants.filter(at => at !== undefined).sort()[0];
    },
  };
}

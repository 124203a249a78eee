import {
  AppliedChange,
  ChangeCommit,
  ChangeDetails,
  listHistories,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { at, health, prod, UNHEALTHY } from './facts';

/** A change that the controller reports, and what git says about it if it was read. */
export type Sync = Partial<AppliedChange> & { read?: ChangeDetails };

export const aCommit = (
  subject: string,
  minute: number,
  changes: Partial<ChangeCommit> = {},
): ChangeCommit => ({
  commit: `${minute}`.padEnd(40, 'c'),
  repository: 'https://git.example.com/deploy',
  subject,
  author: 'Ben',
  committedAt: at(minute),
  ...changes,
});

const WRITER = {
  pipeline: 'shop',
  entityRef: 'component:default/shop',
  stage: 'prod',
};

export const RELEASE_COMMIT = aCommit('Promote 2.0.0', 10, {
  writer: { ...WRITER, promotionId: 'p2', isOwn: true },
});

export const OTHER_PROMOTION = aCommit('Promote cart 7.0.0', 50, {
  writer: {
    promotionId: 'q7',
    isOwn: false,
    pipeline: 'cart',
    entityRef: 'component:default/cart',
    stage: 'prod',
  },
});

/** The sync of the release that prod runs. */
export const OWN_SYNC: Sync = {
  at: at(10),
  changedResources: true,
  read: { commits: [RELEASE_COMMIT], isComplete: true },
};

/**
 * prod, whose HTTP check has failed since minute 60. Its controller is healthy,
 * and reports these syncs.
 */
export function afterSyncs(
  syncs: Sync[],
  changes: object = {},
  error?: string,
): StageFacts {
  const applied = syncs.map(({ read: _read, ...sync }, n) => ({
    from: [`r${n}`],
    to: [`r${n + 1}`],
    ...sync,
  }));
  const facts = prod({
    ...health(UNHEALTHY),
    conditions: [
      { type: 'Synced', status: 'True', diagnosis: { changes: applied } },
    ],
    desired: [{ freight: ['v2'], fields: [{ path: 'prod/app.yaml' }] }],
    lastSuccess: {
      id: 'p2',
      phase: 'Succeeded',
      freight: ['v2'],
      requestedBy: 'user:default/ada',
      startedAt: at(9),
      landing: { state: 'landed', at: at(10), failing: [] },
    },
    ...changes,
  });
  const details = listHistories(facts)[0].arrivals.flatMap(({ key }, n) =>
    syncs[n].read ? [[key, syncs[n].read]] : [],
  );
  const changeReading = { stage: 'prod', readAt: at(60), error };
  return {
    ...facts,
    changeReading: { ...changeReading, details: Object.fromEntries(details) },
  };
}

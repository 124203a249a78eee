import {
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { GateContext } from '../../gates/GateRule';
import { Approval, PipelineSnapshot } from '../../../model';
import { SnapshotIndex } from '../../lookup/SnapshotIndex';

/**
 * Context for evaluating the requirement `asked` for freight `f1` in `prod`,
 * whose upstreams are `qa` and `staging`.
 */
export function aGateContext(
  options: Partial<GateContext> & {
    snapshot?: Partial<Omit<PipelineSnapshot, 'pipeline'>>;
  } = {},
): GateContext {
  const { snapshot, ...rest } = options;
  const prod = aStage('prod', {
    freight: [aRequest({ stages: ['qa', 'staging'] })],
  });
  const freight = options.freight ?? someFreight('f1');
  return {
    index: new SnapshotIndex(
      aSnapshot([aStage('qa'), aStage('staging'), prod], {
        freight: [freight],
        ...snapshot,
      }),
    ),
    stage: prod,
    freight,
    now: NOW.getTime(),
    id: 'asked',
    availableFrom: NOW.getTime(),
    requestedBy: undefined,
    ...rest,
  };
}

/** An approval of that requirement, given that many minutes ago. */
export function anApproval(
  name: string,
  minutes: number = 5,
  options: Partial<Approval> = {},
): Approval {
  return {
    stage: 'prod',
    freight: 'f1',
    gate: 'asked',
    by: `user:default/${name}`,
    decision: 'approve',
    at: minutesAgo(minutes),
    ...options,
  };
}

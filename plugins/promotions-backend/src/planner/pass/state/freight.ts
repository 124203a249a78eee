import {
  Clearing,
  Freight,
  FreightStatus,
  FreightWithStatus,
  Rejection,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';

/** Identifies one freight in one stage. */
export interface FreightInStage {
  stage: string;
  freight: string;
}

function change<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  edit: (freight: FreightWithStatus) => FreightWithStatus,
): S {
  return {
    ...snapshot,
    freight: snapshot.freight.map(item => (item.id === id ? edit(item) : item)),
  };
}

function changeStatus<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  edit: (status: FreightStatus) => Partial<FreightStatus>,
): S {
  return change(snapshot, id, item => ({
    ...item,
    status: { ...item.status, ...edit(item.status) },
  }));
}

/** Updates the mutable fields of freight. */
export function changeFreight<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  update: Partial<
    Pick<
      Freight,
      | 'alias'
      | 'metadata'
      | 'labels'
      | 'artifacts'
      | 'madeAt'
      | 'createdBy'
      | 'withdrawn'
      | 'missing'
    >
  >,
): S {
  return change(snapshot, id, item => ({ ...item, ...update }));
}

/** Marks freight as withdrawn by its source, or removes the mark. */
export function withWithdrawal<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  withdrawn: Freight['withdrawn'],
): S {
  return change(snapshot, id, ({ withdrawn: _earlier, ...item }) => ({
    ...item,
    ...(withdrawn && { withdrawn }),
  }));
}

/** Clears freight for a stage, skipping the upstream and soak requirements. */
export function withClearing<S extends PipelineSnapshot>(
  snapshot: S,
  { stage, freight }: FreightInStage,
  clearing: Clearing,
): S {
  return changeStatus(snapshot, freight, ({ clearedFor }) => ({
    clearedFor: { ...clearedFor, [stage]: clearing },
  }));
}

export function withoutClearing<S extends PipelineSnapshot>(
  snapshot: S,
  { stage, freight }: FreightInStage,
): S {
  return changeStatus(snapshot, freight, status => {
    const { [stage]: _withdrawn, ...clearedFor } = status.clearedFor;
    return { clearedFor };
  });
}

export function withBaseline<S extends PipelineSnapshot>(
  snapshot: S,
  { stage, freight }: FreightInStage,
  baseline: NonNullable<FreightStatus['baselineOf']>[string],
): S {
  return changeStatus(snapshot, freight, ({ baselineOf }) => ({
    baselineOf: { ...baselineOf, [stage]: baseline },
  }));
}

/** Rejects freight for one stage or the whole pipeline. */
export function withRejection<S extends PipelineSnapshot>(
  snapshot: S,
  freight: string,
  rejection: Rejection,
): S {
  return changeStatus(snapshot, freight, ({ rejections }) => ({
    rejections: [
      ...rejections.filter(({ stage }) => stage !== rejection.stage),
      rejection,
    ],
  }));
}

export function withoutRejection<S extends PipelineSnapshot>(
  snapshot: S,
  freight: string,
  lifted: { stage?: string; by: string; at: string },
): S {
  const isOther = ({ stage }: { stage?: string }) => stage !== lifted.stage;
  return changeStatus(snapshot, freight, status => {
    const { rejections, liftedRejections = [] } = status;
    const remaining = rejections.filter(isOther);
    return remaining.length === rejections.length
      ? status
      : {
          rejections: remaining,
          liftedRejections: [...liftedRejections.filter(isOther), lifted],
        };
  });
}

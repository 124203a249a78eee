import {
  BulkQuery,
  BulkRow,
  FleetApi,
  Promotion,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import { companionsIn } from '../../model/freightSets';

export type BulkAction = BulkQuery['action'];

/**
 * An action on the selected pipelines, or on all pipelines that match a search.
 */
export type BulkTask = { action: BulkAction } & (
  | {
      pipeline: string[];
      environment: string;
      /** Limits a rollback to what these promotions have changed. */
      undoes?: Promotion[];
    }
  | { search: string }
);

export type PossibleRow = BulkRow & Required<Pick<BulkRow, 'freight'>>;

/** Pipelines per plan request. Small enough to show progress. */
const PLAN_BATCH_SIZE = 20;

export function isPossible(row: BulkRow): row is PossibleRow {
  return (row.offer === 'go' || row.offer === 'request') && !!row.freight;
}

/**
 * Yields the rows of a task in batches, with the number of pipelines evaluated
 * so far.
 */
export async function* planOf(fleet: FleetApi, task: BulkTask) {
  const ids =
    'search' in task
      ? await findPipelineIds(fleet, task.search)
      : task.pipeline;
  const { undoes, ...query } = { undoes: undefined, ...task };
  for (let start = 0; start < ids.length; start += PLAN_BATCH_SIZE) {
    const pipeline = ids.slice(start, start + PLAN_BATCH_SIZE);
    const { items: all } = await fleet.planBulk({ ...query, pipeline });
    const items = undoes
      ? all.filter(row => undoes.some(it => isUndoneBy(row, it)))
      : all;
    yield { items, done: start + pipeline.length, total: ids.length };
  }
}

/**
 * Whether the row's rollback would undo the promotion. A successful promotion
 * counts only while its versions are still current in the stage. Any other
 * promotion always counts, because its versions never became current.
 */
function isUndoneBy(
  { pipeline, stage, seen }: BulkRow,
  promotion: Promotion,
): boolean {
  return (
    pipeline.id === promotion.pipelineId &&
    stage === promotion.stage &&
    (promotion.phase !== 'Succeeded' ||
      promotion.freight.every(id => seen?.includes(id) ?? true))
  );
}

async function findPipelineIds(
  fleet: FleetApi,
  search: string,
): Promise<string[]> {
  const ids = new Set<string>();
  let cursor: string | undefined;
  do {
    const page = await fleet.findVersions({ search, cursor, limit: 100 });
    page.items.forEach(({ pipeline }) => ids.add(pipeline.id));
    cursor = page.nextCursor;
  } while (cursor);
  return [...ids];
}

/**
 * Performs exactly the action that the row shows. Idempotent for the same key.
 */
export async function executeRow(
  api: PromotionsApi,
  row: PossibleRow,
  { action, reason, key }: { action: BulkAction; reason: string; key: string },
): Promise<Promotion | undefined> {
  const { pipeline, stage, gates } = row;
  const freight = row.freight.id;
  if (stage === undefined || (action === 'reject' && !gates)) {
    await api.rejectFreight(pipeline.id, { stage, freight, reason });
    return undefined;
  }
  const comment = reason || undefined;
  if (gates) {
    const decision = action === 'reject' ? 'reject' : 'approve';
    // One rejection is enough, and may close the other gates' requests.
    for (const gate of decision === 'reject' ? gates.slice(0, 1) : gates) {
      await api.approve(pipeline.id, {
        stage,
        freight,
        with: row.with,
        gate,
        decision,
        comment,
        plan: row.decision?.plan,
      });
    }
    return undefined;
  }
  const { promotion } = await api.createPromotion(
    pipeline.id,
    {
      stage,
      freight,
      with: companionsIn(row.decision, freight),
      reason: comment,
      request: row.offer === 'request',
      seen: row.seen,
      rollback: action === 'rollBack',
    },
    { idempotencyKey: `${key}-${stage}-${freight}` },
  );
  return promotion;
}

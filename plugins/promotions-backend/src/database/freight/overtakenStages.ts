import {
  compareFreight,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  ENGINE_ACTOR,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { holds } from '../tables/holds';
import { stays } from '../tables/stays';

/** Freight in its new place. */
export interface PlacedFreight {
  freight: Freight;
  /** Its sort key before the upgrade step. Empty if it had none. */
  previousKey: string;
}

/**
 * Puts a stage on hold if freight that was older than its current one is now
 * newer, so that an upgrade does not make a policy deploy anything. Stages that
 * no policy has promoted to are left alone.
 *
 * @returns whether any stage is affected
 */
export async function holdOvertakenStages(
  tx: Knex,
  pipelineId: string,
  placed: PlacedFreight[],
): Promise<boolean> {
  const own = { pipeline_id: pipelineId };
  const automatic = tx('promotions')
    .where({ ...own, trigger: 'policy' })
    .select('stage');
  const current = await tx(stays.name)
    .where({ ...own, is_current: true })
    .whereIn('stage', automatic);
  const at = new Date().toISOString();
  const rows = stays.fromRows(current).flatMap(({ stage, origin, freight }) => {
    const running = placed.find(item => item.freight.id === freight);
    const newer = running && placed.find(item => overtakes(item, running));
    if (!newer) {
      return [];
    }
    const [next, present] = [newer, running].map(item =>
      displayVersion(item.freight),
    );
    const reason = `Since the upgrade, ${next} counts as newer than ${present}. Resume to allow it, or set order: BuildTime on the origin.`;
    return {
      ...own,
      ...holds.toRow({ stage, origin, by: ENGINE_ACTOR, at, reason }),
    };
  });
  for (const row of rows) {
    await tx(holds.name)
      .insert(row)
      .onConflict(['pipeline_id', ...holds.keyColumns])
      .ignore();
  }
  return rows.length > 0;
}

function overtakes(a: PlacedFreight, b: PlacedFreight): boolean {
  const wasOlder =
    a.previousKey && b.previousKey
      ? a.previousKey < b.previousKey
      : a.freight.createdAt < b.freight.createdAt;
  return (
    wasOlder &&
    a.freight.origin === b.freight.origin &&
    compareFreight(a.freight, b.freight) < 0
  );
}

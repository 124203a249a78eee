import { parseEntityRef } from '@backstage/catalog-model';
import { Freeze, Policy } from '@promotions/backstage-plugin-promotions-common';
import {
  ENGINE_ACTOR,
  followRename,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { freezes, policies } from '../administration/rules';
import { RuleTable } from '../administration/RuleTable';
import { recordRule } from '../changeLog/rules';
import { toOptionalJson } from '../sql/rows';

/**
 * Replaces the former name of an entity in the stored policies and freezes. They
 * apply to the same pipelines as before, so none is woken.
 */
export async function renameInRules(
  tx: Knex,
  { from, to }: { from: string; to: string },
  entity: Record<string, unknown>,
  now: Date,
): Promise<void> {
  const isNameShared =
    (await hasNamesake(tx, from, to)) || (await hasNamesake(tx, to, to));
  const rename = async <Rule extends Policy | Freeze>(
    rules: RuleTable<Rule>,
  ) => {
    const { name: table, stateOf } = rules.definition;
    const rows = await tx(table).orderBy('id').forUpdate();
    for (const rule of rules.fromRows(rows)) {
      const renamed = followRename(rule, from, entity, isNameShared);
      if (renamed === rule) {
        continue;
      }
      await tx(table)
        .where({ id: rule.id })
        .update({
          entities: toOptionalJson(renamed.entities),
          ...('selection' in renamed && {
            selection: toOptionalJson(renamed.selection),
          }),
          // Change the update time, so that a form that was opened before the
          // rename gets a conflict instead of saving the former name again.
          updated_at: now.getTime(),
          updated_by: ENGINE_ACTOR,
        });
      const change = { before: stateOf(rule), after: stateOf(renamed) };
      await recordRule(tx, change, now, {
        actor: ENGINE_ACTOR,
        message: `Follows the rename of ${from} to ${to}.`,
      });
    }
  };
  await rename(policies);
  await rename(freezes);
}

/** Whether the entity of another active pipeline has the name in `ref`. */
async function hasNamesake(tx: Knex, ref: string, ownRef: string) {
  const { name } = parseEntityRef(ref);
  const candidates: string[] = await tx('pipelines')
    .whereNull('archived_at')
    .whereNot({ entity_ref: ownRef })
    .where('entity_ref', 'like', `%/${name}`)
    .pluck('entity_ref');
  return candidates.some(candidate => candidate.endsWith(`/${name}`));
}

import {
  Freeze,
  Page,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { RuleState } from '../changeLog/rules';
import { changeRules, RuleChange } from '../pipelines/pipelineStages';
import { Selection } from '../sql/batchedReads';
import { readPage } from '../sql/paging';
import { Columns } from '../tables/column';
import { Row, Table } from '../tables/Table';
import { assertUnmodified, guardName, Precondition } from './conflicts';

/** The fields of a rule that have a column. */
type StoredFields<Rule> = Omit<Rule, 'source' | 'warnings'>;

interface RuleDefinition<Rule> {
  /** For messages, such as `policy`. */
  kind: string;
  name: string;
  columns: Columns<StoredFields<Rule>>;
  /** Numeric columns to sort by, before the ID. */
  order: string[];
  direction: 'asc' | 'desc';
  stateOf(rule: Rule): RuleState;
  /** Called in the transaction that updates or deletes the rule. */
  onReplaced?(tx: Knex, before: Rule, now: Date): Promise<void>;
}

/**
 * Stores policies or freezes. Each write returns the IDs of the pipelines that
 * it woke, or undefined if the rule does not exist.
 */
export class RuleTable<Rule extends Policy | Freeze> {
  readonly #table: Table<StoredFields<Rule>>;

  constructor(readonly definition: RuleDefinition<Rule>) {
    const { name, columns, order } = definition;
    this.#table = new Table({
      name,
      columns,
      key: [],
      order: [...order, 'id'],
    });
  }

  select(tx: Knex): Selection<Row> {
    return { columns: this.#table.columns, rows: tx(this.#table.name) };
  }

  /** Converts rows and sorts them. */
  fromRows(rows: Row[]): Rule[] {
    const rules = this.#table
      .fromRows(rows)
      .map(fields => ({ ...fields, source: 'database' }) as unknown as Rule);
    return this.definition.direction === 'asc' ? rules : rules.reverse();
  }

  readonly all = async (tx: Knex): Promise<Rule[]> =>
    this.fromRows(await tx(this.#table.name));

  readonly get = async (tx: Knex, id: string): Promise<Rule | undefined> =>
    this.fromRows(await tx(this.#table.name).where({ id })).at(0);

  readonly list = async (
    tx: Knex,
    query: { limit: number; cursor?: string },
  ): Promise<Page<Rule>> => {
    const { name, order, direction } = this.definition;
    const numbers = order.map(column => [column, 'number'] as const);
    const page = await readPage(
      tx(name),
      { columns: { ...Object.fromEntries(numbers), id: 'string' }, direction },
      query,
      (row: Row) => row,
    );
    return { ...page, items: this.fromRows(page.items) };
  };

  /** @throws ConflictError if the name is taken */
  readonly create = (tx: Knex, rule: Rule, change: RuleChange) =>
    changeRules(tx, change, this.definition.stateOf, async () => {
      const { kind, name } = this.definition;
      await guardName(kind, rule.name, () =>
        tx(name).insert(this.#toRow(rule)),
      );
      return { after: rule };
    });

  /** @throws ConflictError if the name is taken or the precondition fails */
  readonly update = (
    tx: Knex,
    { expectedUpdatedAt, ...fields }: Rule & Precondition,
    change: RuleChange,
  ) => {
    const { kind, name } = this.definition;
    const rule = fields as unknown as Rule;
    return this.#replace(tx, rule.id, change, async before => {
      assertUnmodified(kind, before, expectedUpdatedAt);
      await guardName(kind, rule.name, () =>
        tx(name).where({ id: rule.id }).update(this.#toRow(rule)),
      );
      return rule;
    });
  };

  readonly delete = (tx: Knex, id: string, change: RuleChange) =>
    this.#replace(tx, id, change, async () => {
      await tx(this.#table.name).where({ id }).delete();
      return undefined;
    });

  /** @param write - returns the new rule, or undefined if it was deleted */
  async #replace(
    tx: Knex,
    id: string,
    change: RuleChange,
    write: (before: Rule) => Promise<Rule | undefined>,
  ): Promise<string[] | undefined> {
    const { stateOf, onReplaced } = this.definition;
    let before: Rule | undefined;
    const woken = await changeRules(tx, change, stateOf, async () => {
      before = await this.get(tx, id);
      if (!before) {
        return {};
      }
      const after = await write(before);
      await onReplaced?.(tx, before, change.now);
      return { before, after };
    });
    return before && woken;
  }

  #toRow(rule: Rule): Row {
    // Rules are ordered by age, so a missing timestamp throws.
    return this.#table.toRow({ ...rule, createdAt: rule.createdAt ?? '' });
  }
}

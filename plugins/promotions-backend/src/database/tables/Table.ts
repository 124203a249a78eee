import { StagePermission } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { mapInSlices } from '../../lib/timeSlices';
import { keyIn } from '../sql/dialect';
import { Selection, sortedBy } from '../sql/batchedReads';
import { Column, Columns, Stored } from './column';

export type Row = Record<string, Stored>;

/** `before` is absent for an insert, and `after` for a delete. */
export interface Changed<Item> {
  before?: Item;
  after?: Item;
}

type Property<Item> = [
  keyof Item & string,
  Column<NonNullable<Item[keyof Item]>>,
];

interface TableDefinition<Item> {
  name: string;
  /** Properties that identify an item within its pipeline. */
  key: ReadonlyArray<keyof Item & string>;
  columns: Columns<Item>;
  /** Columns to sort rows by. Defaults to the key. */
  order?: readonly string[];
  /**
   * Marks the rows as restrictions on promotions, which renaming a component
   * must not remove. To continue without a row of the earlier pipeline, a user
   * needs this permission in the row's stage.
   */
  liftPermission?: StagePermission;
}

/**
 * Maps one kind of item to its table. The only place that names its columns.
 */
export class Table<Item extends object> {
  readonly name: string;
  /** Names of the mapped columns and the sort columns. */
  readonly columns: readonly string[];
  readonly liftPermission?: StagePermission;
  readonly #key: ReadonlyArray<keyof Item & string>;
  readonly keyColumns: readonly string[];
  readonly #order: readonly string[];
  readonly #properties: ReadonlyArray<Property<Item>>;

  constructor({
    name,
    key,
    columns,
    order,
    liftPermission,
  }: TableDefinition<Item>) {
    this.name = name;
    this.liftPermission = liftPermission;
    this.#key = key;
    this.#properties = Object.entries(columns) as Property<Item>[];
    this.keyColumns = key.map(property => columns[property].name);
    this.#order = order ?? this.keyColumns;
    this.columns = [
      ...new Set([
        ...this.#properties.map(([, column]) => column.name),
        ...this.#order,
      ]),
    ];
  }

  toRow(item: Item): Row {
    const row: Row = {};
    for (const [property, { name, toStored, absent }] of this.#properties) {
      const value = item[property];
      row[name] =
        value === undefined || value === null ? absent : toStored(value);
    }
    return row;
  }

  fromRow(row: Row): Item {
    const item: Partial<Item> = {};
    for (const [property, { name, fromStored, absent }] of this.#properties) {
      const stored = row[name];
      if (stored !== null && stored !== undefined && stored !== absent) {
        item[property] = fromStored(stored) as Item[typeof property];
      }
    }
    return item as Item;
  }

  /** Returns the columns that identify the item within its pipeline. */
  keyOf(item: Item): Row {
    const row = this.toRow(item);
    return Object.fromEntries(this.keyColumns.map(name => [name, row[name]]));
  }

  /** Converts rows and sorts them in the table's order. */
  fromRows(rows: Row[]): Item[] {
    return sortedBy(rows, this.#order).map(row => this.fromRow(row));
  }

  /** Like `fromRows`, for large results. Run it with {@link runInSlices}. */
  fromRowsInSlices(rows: Row[]): Generator<void, Item[]> {
    return mapInSlices(sortedBy(rows, this.#order), row => this.fromRow(row));
  }

  /**
   * Selects the rows of a pipeline.
   *
   * @param freight - freight IDs; defaults to all freight
   */
  of(tx: Knex, pipelineId: string, freight?: string[]): Selection<Row> {
    const rows = tx(this.name).where({ pipeline_id: pipelineId });
    return {
      columns: this.columns,
      rows: freight ? rows.where(keyIn(tx, 'freight_id', freight)) : rows,
    };
  }

  /** Returns the added, changed and removed items, matched by key. */
  compare(before: readonly Item[], after: readonly Item[]): Changed<Item>[] {
    if (before === after) {
      return [];
    }
    const old = new Map(before.map(item => [this.#nameOf(item), item]));
    const fresh = new Map(after.map(item => [this.#nameOf(item), item]));
    const changed: Changed<Item>[] = [];
    for (const [key, item] of fresh) {
      const previous = old.get(key);
      old.delete(key);
      if (
        previous !== item &&
        !(
          previous &&
          Object.keys(this.changedColumns(previous, item)).length === 0
        )
      ) {
        changed.push({ before: previous, after: item });
      }
    }
    return [
      ...changed,
      ...[...old.values()].map(removed => ({ before: removed })),
    ];
  }

  /** Returns the columns that differ, with their new values. */
  changedColumns(before: Item, after: Item): Row {
    const old = this.toRow(before);
    return Object.fromEntries(
      Object.entries(this.toRow(after)).filter(
        ([name, stored]) => stored !== old[name],
      ),
    );
  }

  #nameOf(item: Item): string {
    return JSON.stringify(this.#key.map(property => item[property]));
  }
}

import { Knex } from 'knex';
import { eachInTurn } from '../../lib/inTurns';
import { keyIn } from '../sql/dialect';
import { Part, sortedBy } from '../sql/batchedReads';
import { Column, Columns, Stored } from './column';

export type Row = Record<string, Stored>;

/** What was, what is to be, or both. */
export interface Changed<Item> {
  before?: Item;
  after?: Item;
}

type Property<Item> = [
  keyof Item & string,
  Column<NonNullable<Item[keyof Item]>>,
];

interface Description<Item> {
  name: string;
  /** What tells one from another within its pipeline. */
  key: ReadonlyArray<keyof Item & string>;
  columns: Columns<Item>;
  /** Names of the columns that rows are read in the order of; left out: the key. */
  order?: readonly string[];
}

/** How things of one kind are stored: the one place that names their columns. */
export class Table<Item extends object> {
  readonly name: string;
  /** Names of all columns but that of the pipeline. */
  readonly columns: readonly string[];
  readonly #key: ReadonlyArray<keyof Item & string>;
  readonly keyColumns: readonly string[];
  readonly #order: readonly string[];
  readonly #properties: ReadonlyArray<Property<Item>>;

  constructor({ name, key, columns, order }: Description<Item>) {
    this.name = name;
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

  /** The columns that tell it from others within its pipeline. */
  keyOf(item: Item): Row {
    const row = this.toRow(item);
    return Object.fromEntries(this.keyColumns.map(name => [name, row[name]]));
  }

  /** In the order that the table has. */
  fromRows(rows: Row[]): Item[] {
    return sortedBy(rows, this.#order).map(row => this.fromRow(row));
  }

  /** The same for {@link inTurns}, where there may be many. */
  fromRowsInTurn(rows: Row[]): Generator<void, Item[]> {
    return eachInTurn(sortedBy(rows, this.#order), row => this.fromRow(row));
  }

  /**
   * Those of a pipeline.
   *
   * @param freight - ids of the freight that is asked about; left out: all
   */
  of(tx: Knex, pipelineId: string, freight?: string[]): Part<Row> {
    const rows = tx(this.name).where({ pipeline_id: pipelineId });
    return {
      columns: this.columns,
      rows: freight ? rows.where(keyIn(tx, 'freight_id', freight)) : rows,
    };
  }

  /** What differs, by key. */
  compare(before: readonly Item[], after: readonly Item[]): Changed<Item>[] {
    if (before === after) {
      return [];
    }
    const old = new Map(before.map(item => [this.#nameOf(item), item]));
    const fresh = new Map(after.map(item => [this.#nameOf(item), item]));
    const changed: Changed<Item>[] = [];
    for (const [key, item] of fresh) {
      const known = old.get(key);
      old.delete(key);
      if (
        known !== item &&
        !(known && Object.keys(this.changedColumns(known, item)).length === 0)
      ) {
        changed.push({ before: known, after: item });
      }
    }
    return [...changed, ...[...old.values()].map(gone => ({ before: gone }))];
  }

  /** The columns in which the two differ. */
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

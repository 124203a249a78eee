import {
  asCollection,
  CollectionForm,
  joinItems,
  openItem,
  Parts,
  splitItems,
} from './parts';
import { Edit, RegionPosition } from './region';

/** Texts up to this length are parsed in one piece. */
const SPLIT_THRESHOLD = 16 * 1024;

/** An item of a collection, with its trailing comments. */
interface Item {
  text: string;
  /** Offset of its key or dash. */
  head: number;
  /** Its value, split up once an edit targets something inside it. */
  inner?: { header: string; value: SplitText };
}

/**
 * The text of a list, map or document. A long text is split into items once, so
 * that an edit parses only the item that it affects.
 */
export class SplitText {
  private items?: Item[];
  private form: CollectionForm = {};

  constructor(
    private text: string,
    private readonly small = SPLIT_THRESHOLD,
    parts?: Parts,
  ) {
    this.split(parts);
  }

  toString(): string {
    const [before, after] = this.form.brackets ?? ['', ''];
    return this.items ? before + this.textOfAll(this.items) + after : this.text;
  }

  edit(edit: Edit, place: RegionPosition): void {
    if (!this.items && this.text.length > this.small) {
      this.split(splitItems(this.text));
    }
    const { names, brackets } = this.form;
    const { key, removes } = edit;
    const found = this.indexOf(key[place.from].key);
    const isLast = place.from === key.length - 1;
    if (
      !this.items ||
      (found < 0 && names?.includes('<<')) ||
      (removes && isLast && (brackets || this.items.length === 1))
    ) {
      this.join(edit.run({ ...place, text: this.toString() }));
      return;
    }
    // New items are added after the last one.
    const index = found < 0 ? this.items.length - 1 : found;
    const [above, below] = [
      this.items.slice(0, index),
      this.items.slice(index + 1),
    ];
    this.editItem(this.items[index], edit, isLast || found < 0, {
      from: place.from,
      first: index,
      names,
      enclosingText: () => {
        const { before, after } = place.enclosingText();
        return {
          before: before + this.textOfAll(above),
          after: this.textOfAll(below) + after,
        };
      },
    });
    if (found < 0 || removes) {
      this.join(this.toString());
    }
  }

  /**
   * @param isWhole - whether the edit replaces the item or appends after it,
   * rather than changing something inside it
   */
  private editItem(
    item: Item,
    edit: Edit,
    isWhole: boolean,
    place: RegionPosition,
  ) {
    // Removing the first key of a list element moves the dash to the next line.
    const losesHead =
      this.hasDashes && edit.removes && place.from === edit.key.length - 2;
    if (isWhole || losesHead) {
      item.text = this.textOf(item);
      item.inner = undefined;
    } else {
      item.inner ??= this.open(item);
    }
    if (!item.inner) {
      const text = edit.run({
        ...place,
        text: asCollection(this.form, [item.text]),
      });
      item.text = this.form.brackets ? text.slice(1, -1) : text;
      return;
    }
    const { header, value } = item.inner;
    value.edit(edit, {
      from: place.from + 1,
      first: 0,
      enclosingText: () => {
        const { before, after } = place.enclosingText();
        return { before: before + header, after };
      },
    });
  }

  /** Splits the item's value, if it is long and can be split. */
  private open({ text, head }: Item): Item['inner'] {
    if (text.length <= this.small) {
      return undefined;
    }
    const opened = openItem(text, head, this.form);
    const parts = opened && splitItems(opened.rest);
    return (
      parts && {
        header: opened.header,
        value: new SplitText(opened.rest, this.small, parts),
      }
    );
  }

  private textOf({ text, head, inner }: Item): string {
    if (!inner) {
      return text;
    }
    const whole = `${inner.header}${inner.value}`;
    return this.hasDashes
      ? `${whole.slice(0, head)}-${whole.slice(head + 1)}`
      : whole;
  }

  private textOfAll(items: Item[]): string {
    return joinItems(
      this.form,
      items.map(item => this.textOf(item)),
    );
  }

  private get hasDashes(): boolean {
    return !this.form.names && !this.form.brackets;
  }

  private join(text: string) {
    this.text = text;
    this.items = undefined;
    this.form = {};
  }

  private split(parts: Parts | undefined) {
    this.items = parts?.texts.map((text, index) => ({
      text,
      head: parts.heads[index],
    }));
    this.form = parts ?? {};
  }

  private indexOf(key: string): number {
    if (this.form.names) {
      return this.form.names.indexOf(key);
    }
    return /^\d+$/.test(key) && this.items?.[Number(key)] ? Number(key) : -1;
  }
}

import { own } from '../lib/own';
import { Cursor } from './Cursor';
import { Path } from './path';

/** A map or list whose members keep the paths at which they were written. */
export class Assembled extends Cursor {
  constructor(
    private readonly members: Record<string, Cursor> | Cursor[],
    path: Path,
  ) {
    super(
      Array.isArray(members)
        ? members.map(({ value }) => value)
        : Object.fromEntries(
            Object.entries(members).map(([key, { value }]) => [key, value]),
          ),
      path,
    );
  }

  get(key: string): Cursor {
    const { members } = this;
    return (!Array.isArray(members) && own(members, key)) || super.get(key);
  }

  items(): Cursor[] {
    return Array.isArray(this.members) ? this.members : [];
  }
}

export function withMember(map: Cursor, key: string, member: Cursor): Cursor {
  const members = { ...Object.fromEntries(map.entries()), [key]: member };
  return new Assembled(members, map.path);
}

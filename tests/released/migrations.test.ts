import { migrationsDirectory } from '@promotions/backstage-plugin-promotions-backend/internal';
import { readdirSync } from 'node:fs';
import { readStored, releases } from './lib/stored';

/*
 * Knex applies migrations in the order of their names. If a new one sorted before
 * a released one, a new database and an upgraded one would apply them in different
 * orders. Some released names are dated in the future, so today's date may be too
 * early: give a new migration a name that sorts after the last one.
 */
it.each(releases())(
  'the migrations of %s keep their names, and every new one sorts after them',
  release => {
    const { migrations: released } = readStored(release);
    const current = readdirSync(migrationsDirectory()).sort();

    expect(current.slice(0, released.length)).toEqual(released);
  },
);

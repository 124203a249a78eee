import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { runsOnPostgres, SQL_TESTS } from './postgresScope';

const fromRoot = (path: string) => resolve(__dirname, '../../../..', path);
const backend = (path: string) =>
  fromRoot(`plugins/promotions-backend/src/${path}.test.ts`);

const RULES_ONLY = backend('engine/scenarios/holds');

describe('runsOnPostgres', () => {
  const original = process.env.PROMOTIONS_POSTGRES_TESTS;
  beforeEach(() => {
    process.env.PROMOTIONS_POSTGRES_TESTS = '';
  });
  afterAll(() => {
    process.env.PROMOTIONS_POSTGRES_TESTS = original ?? '';
  });

  it.each([
    ['a new test of a store', 'database/example/example'],
    ['a new test of the queue', 'queue/example'],
    [
      'a test of concurrent requests',
      'integrations/reportResolver/EventIntake',
    ],
    ['a test with replicas', 'execution/leases/ResourceLeases'],
    ['a test that counts queries', 'service/router/routes/calendar'],
  ])('selects %s', (_, path) => {
    expect(runsOnPostgres(backend(path))).toBe(true);
  });

  it('omits other backend tests, and tests of other packages', () => {
    expect(runsOnPostgres(RULES_ONLY)).toBe(false);
    expect(runsOnPostgres(__filename)).toBe(false);
  });

  it('selects every file on request', () => {
    process.env.PROMOTIONS_POSTGRES_TESTS = 'all';
    expect(runsOnPostgres(RULES_ONLY)).toBe(true);
  });

  it('rejects an unknown scope', () => {
    process.env.PROMOTIONS_POSTGRES_TESTS = 'every';
    expect(() => runsOnPostgres(RULES_ONLY)).toThrow(/Unknown .* "every"/);
  });

  it('lists only paths that exist, so that a moved test is noticed', () => {
    expect(SQL_TESTS.filter(path => !existsSync(fromRoot(path)))).toEqual([]);
  });
});

import { readFileSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';

// eslint-disable-next-line no-restricted-syntax -- The test kit is never built.
const ROOT = resolve(__dirname, '../../../..');
const BACKEND = 'plugins/promotions-backend/src/';

/** Folders that test SQL, and files that test a query or lock which they do not cover. */
export const SQL_TESTS = [
  `${BACKEND}database/`,
  `${BACKEND}queue/`,
  `${BACKEND}engine/queries/`,
  `${BACKEND}fleet/`,
  `${BACKEND}engine/scenarios/archivedReleases.test.ts`,
  `${BACKEND}engine/scenarios/releases.test.ts`,
  `${BACKEND}engine/scenarios/rolledBackArtifacts.test.ts`,
  `${BACKEND}engine/scenarios/stepEffects.test.ts`,
  `${BACKEND}execution/scenarios/lateWrites.test.ts`,
  `${BACKEND}integrations/outbox/OutboxSender.test.ts`,
  `${BACKEND}plugin.backlog.test.ts`,
  `${BACKEND}service/router/routes/changeLog.test.ts`,
  `${BACKEND}service/router/routes/commits.test.ts`,
  `${BACKEND}service/router/scenarios/promotionChanges.test.ts`,
  `${BACKEND}service/router/scenarios/rolledBackByHand.test.ts`,
  `${BACKEND}service/router/scenarios/stepApprovals.test.ts`,
];

/** Signs that a backend test depends on the database's dialect, plans or locks. */
const SQL_OR_CONCURRENCY =
  /concurrent|replica|postgres|\bSQL\b|\.migrate\b|__testUtils__\/queries/i;

/**
 * Whether `describeEachDatabase` runs a test file on PostgreSQL. By default,
 * only tests of SQL or concurrency do. With `PROMOTIONS_POSTGRES_TESTS=all`,
 * every file does.
 *
 * @param file - the absolute path of the test file
 */
export function runsOnPostgres(file: string): boolean {
  const scope = process.env.PROMOTIONS_POSTGRES_TESTS;
  if (scope && scope !== 'all') {
    throw new Error(
      `Unknown PROMOTIONS_POSTGRES_TESTS "${scope}". Use all, or unset it.`,
    );
  }
  const path = relative(ROOT, file).split(sep).join('/');
  return (
    scope === 'all' ||
    SQL_TESTS.some(prefix => path.startsWith(prefix)) ||
    (path.startsWith(BACKEND) &&
      SQL_OR_CONCURRENCY.test(readFileSync(file, 'utf8')))
  );
}

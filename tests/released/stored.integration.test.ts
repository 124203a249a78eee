import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { findLostData } from './lib/lostData';
import {
  WITH_PULL_REQUEST,
  GROUPS,
  openStored,
  readStored,
  releases,
} from './lib/stored';

/** Before 1.2, the matrix offered `pricing` the version that prod had rolled back. */
const FIXED =
  'GET /fleet/matrix?limit=100 items[14].cells[2].stages[0].promotable: true became nothing';

/** Earlier releases worded the same wait differently. */
const REWORDED =
  /^GET \/promotions\/\w+ message: "(Approved by|rita has approved|Waits for|Waiting for 1 approval from anyone).*" became "Waiting for 1 (more )?approval from [^.]+\."$/;

/** ec5b227 recorded this step as blocked, because its catalog had no groups. */
const UNBLOCKED =
  /^GET \/promotions\/01MA3TTTJ6XPK70QX2EP7GBE4Y asks\[0\]\S+: .* became ("Waiting"|0)$/;

/** 802c373 also offered `podinfo` a rejected version for dev. */
const REJECTED =
  'GET /fleet/matrix?limit=100 items[13].cells[0].stages[0].promotable: true became nothing';

/** 1.5.0 counted `wishlist` as behind a version that only crashed in staging. */
const NOT_BEHIND =
  /^GET \/fleet\/matrix\S+ items\[15\]\.cells\[1\]\.stages\[0\]\.(current\[0\]\.behind: 1 became 0|serving: .* became nothing)$/;

/**
 * These releases had no plans, so the upgrade writes to their pipelines. The matrix
 * is then computed for that later time, when the recorded health checks have expired.
 */
const WITHOUT_PLANS = ['ec5b227', '17849c6'];
const REWRITTEN =
  /^GET (\/pipelines\S+ (items\[\w+\]\.)?(revision|updatedAt): |\/fleet\/matrix.*state: "verified" became "running"$)/;

/** CI also opens these on PostgreSQL. The first passes through every migration. */
const ON_BOTH_DATABASES = ['ec5b227', WITH_PULL_REQUEST];

describe.each([...releases(), WITH_PULL_REQUEST])(
  'data stored by %s',
  release => {
    const stored = readStored(release);

    const tests = (databases: TestDatabases) => {
      it('is complete, and the API returns the same responses', async () => {
        const api = await openStored(
          await databases.createEmpty(),
          stored,
          GROUPS,
        );

        const missing: string[] = [];
        for (const { path, answer } of stored.said) {
          const { status, body } = await api.call('get', path);
          missing.push(
            ...(status === 200
              ? findLostData(answer, body)
              : [`${status} ${JSON.stringify(body)}`]
            ).map(what => `GET ${path} ${what}`),
          );
        }

        expect(stored.said.length).toBeGreaterThan(0);
        expect(
          missing.filter(
            it =>
              it !== FIXED &&
              !(release === '802c373' && it === REJECTED) &&
              !(release === '1.5.0' && NOT_BEHIND.test(it)) &&
              !(WITHOUT_PLANS.includes(release) && REWRITTEN.test(it)) &&
              !REWORDED.test(it) &&
              !UNBLOCKED.test(it),
          ),
        ).toEqual([]);
      });
    };

    const describeDatabases = ON_BOTH_DATABASES.includes(release)
      ? describeEachDatabase
      : describeAnyDatabase;
    describeDatabases('today', tests);
  },
);

import { coreServices } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { provideService, startBackend } from '@promotions/testkit/backend';
import {
  describePostgres,
  startPgBouncer,
} from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import knexFactory, { Knex } from 'knex';
import { setTimeout as sleep } from 'node:timers/promises';
import { migrationsDirectory } from '../../database/migrations/migrate';

jest.setTimeout(120_000);

const databaseOf = (knex: Knex) => ({ getClient: async () => knex });

const DOCUMENT = `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      promotion: { steps: [{ uses: compose-output, with: { done: true } }] }
`;

describe('a backend on MySQL or MariaDB', () => {
  it('names the supported databases before running any query', async () => {
    const database = databaseOf(knexFactory({ client: 'mysql2' }));
    await expect(startBackend({ database })).rejects.toThrow(
      'Promotions needs PostgreSQL or SQLite',
    );
  });
});

describePostgres('a backend', databases => {
  it('names the queue schema setting if its role cannot create schemas', async () => {
    const { knex } = await databases.createEmpty();
    const connection = { ...knex.client.connectionSettings };
    const user = `limited_${connection.database}`;
    await knex.raw("create role ?? login password 'secret'", [user]);
    const limited = knexFactory({
      client: 'pg',
      connection: { ...connection, user, password: 'secret' },
    });
    try {
      await expect(
        startBackend({ database: databaseOf(limited) }),
      ).rejects.toThrow(
        /may not create the schema .* promotions\.queue\.schema/,
      );
    } finally {
      await limited.destroy();
    }
  });

  it('starts with skipMigrations only if no migration is pending', async () => {
    const { knex } = await databases.createEmpty();
    const start = async (skip: boolean) => {
      const database = { ...databaseOf(knex), migrations: { skip } };
      await (await startBackend({ database })).stop();
    };
    const refusal = /needs migrations.*Start once without `skipMigrations`/;

    await expect(start(true)).rejects.toThrow(refusal);
    await start(false);
    await start(true);
    await knex.migrate.down({ directory: migrationsDirectory() });
    await expect(start(true)).rejects.toThrow(refusal);
  });

  it('promotes behind PgBouncer in transaction mode, and warns once', async () => {
    const direct = (await databases.createEmpty()).knex;
    const { database: name } = direct.client.connectionSettings;
    // The setting that the manual recommends.
    await direct.raw(
      "alter role current_user in database ?? set idle_in_transaction_session_timeout = '15s'",
      [name],
    );
    const pooler = await startPgBouncer(direct);
    const logger = mockServices.logger.mock();
    logger.child.mockReturnValue(logger);
    const warnings = () =>
      logger.warn.mock.calls.filter(([text]) => text.includes('LISTEN'));
    const backend = await startBackend({
      database: databaseOf(pooler.knex),
      documents: { shop: DOCUMENT },
      features: [provideService(coreServices.logger, logger)],
    });
    try {
      const { rows } = await pooler.knex.raw(
        'show idle_in_transaction_session_timeout',
      );
      expect(rows).toEqual([{ idle_in_transaction_session_timeout: '15s' }]);
      const { client } = backend;
      const { id } = await backend.pipeline();
      const freight = await client.createFreight(id, {
        artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
      });
      await client.createPromotion(id, { stage: 'dev', freight: freight.id });
      await until(async () => {
        const [dev] = (await client.getBoard(id)).stages;
        return dev.run?.state === 'Succeeded';
      });
      await until(() => warnings().length > 0);
      // Long enough for the listener to connect and fail again.
      await sleep(6_500);
      expect(warnings()).toHaveLength(1);
    } finally {
      await backend.stop();
      await pooler.stop();
    }
  });
});

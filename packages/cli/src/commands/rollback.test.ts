import { describeSqlite } from '@promotions/testkit/databases';
import { startCliBackend } from '../__testUtils__/cliBackend';

describeSqlite('rollback to a withdrawn version', databases => {
  it('gives the reason, and needs --force', async () => {
    const { database, knex } = await databases.create();
    const { run, backend } = await startCliBackend(['shop'], { database });
    const release = async (version: string) =>
      expect(
        await run(
          `create-version shop --artifact app=${version} --promote-to dev`,
        ),
      ).toMatchObject({ code: 0 });
    try {
      await release('1.0.0');
      const withdrawn = {
        at: new Date(),
        reason: 'The tag was deleted.',
        missing: true,
      };
      await knex('freight').update({ withdrawn: JSON.stringify(withdrawn) });
      await release('2.0.0');

      expect(await run('rollback shop dev')).toMatchObject({
        code: 3,
        stderr: expect.stringContaining(
          '1.0.0 was removed at source. The tag was deleted. Release a fixed version',
        ),
      });
      expect(await run('rollback shop dev 1.0.0')).toMatchObject({
        code: 3,
        stderr: expect.stringContaining('use rollback --force'),
      });
      expect(await run('rollback shop dev 1.0.0 --force --wait')).toMatchObject(
        {
          code: 0,
          stderr: expect.stringContaining('Warning: The tag was deleted.'),
        },
      );
      const [dev] = (await backend.client.getBoard('shop')).stages;
      expect(dev.lastPromotion?.rollback).toBeDefined();
    } finally {
      await backend.stop();
    }
  });
});

describeSqlite('a declined rollback', databases => {
  it('is not requested again by a command that only waits, or that runs again', async () => {
    const { database, knex } = await databases.create();
    const cli = await startCliBackend(['shop'], { database });
    const { run, backend } = cli;
    const create = 'create-version shop --artifact app=';
    const writes: string[] = [];
    const gateway = await cli.startGateway(({ method, path }, forward) => {
      writes.push(...(method === 'POST' ? [path.split('/').at(-1)!] : []));
      return forward();
    });
    try {
      await run(`${create}1.0.0 --promote-to dev`);
      await run(`${create}2.0.0 --promote-to dev`);
      const gate = '- name: dev\n      gates: [{ name: ok, approval: {} }]';
      await cli.edit('shop', /- name: dev/, gate);
      await run('rollback shop dev 1.0.0 --request');
      const declined = { by: 'user:default/root' };
      const request = { state: 'declined', since: new Date(), declined };
      await knex('promotions')
        .where({ phase: 'Pending' })
        .update({ request: JSON.stringify(request) });
      await knex('pipelines').increment('revision');

      const env = { PROMOTIONS_URL: gateway.url };
      expect(await run(`${create}1.0.0 --wait-for dev`, { env })).toMatchObject(
        {
          code: 3,
          stderr: expect.stringContaining('Declined by root'),
        },
      );
      expect(writes).toEqual(['freight']);

      expect(await run('rollback shop dev 1.0.0 --wait')).toMatchObject({
        code: 3,
        stderr: expect.stringContaining(
          'Declined by root. Withdraw the request',
        ),
      });
    } finally {
      await Promise.all([gateway.stop(), backend.stop()]);
    }
  });
});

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
      const withdrawn = { at: new Date(), reason: 'The tag was deleted.' };
      await knex('freight').update({ withdrawn: JSON.stringify(withdrawn) });
      await release('2.0.0');

      expect(await run('rollback shop dev')).toMatchObject({
        code: 3,
        stderr: expect.stringContaining(
          '1.0.0 was withdrawn. The tag was deleted. Release a fixed version',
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

import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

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

describeSqlite('going back', databases => {
  let cli: CliBackend;

  beforeEach(async () => {
    const { database } = await databases.create();
    cli = await startCliBackend(['shop'], { database });
    for (const version of ['1.0.0', '2.0.0', '3.0.0']) {
      await cli.run(
        `create-version shop --artifact app=${version} --promote-to dev`,
      );
    }
  });

  afterEach(() => cli.backend.stop());

  const read = async () => {
    const { freight, stages } = await cli.backend.client.getBoard('shop');
    const nameOf = (id: string) =>
      freightVersion(freight.find(it => it.id === id)!);
    return {
      dev: nameOf(stages[0].current[0].freight),
      marked: freight
        .filter(it => it.status.rolledBackFrom?.dev)
        .map(it => nameOf(it.id)),
      waiting: stages[2].queue.length,
    };
  };

  it('goes no further when a second responder runs the same command', async () => {
    expect(await cli.run('rollback shop dev --wait')).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('2.0.0 was healthy when it was replaced'),
    });
    const { code, stderr } = await cli.run('rollback shop dev --wait');

    expect(code).toBe(0);
    expect(stderr).toMatch(
      /dev was rolled back from 3.0.0 to 2.0.0 at .*, by /,
    );
    expect(stderr).toContain(
      'To go further: promotions rollback shop dev 1.0.0',
    );
    expect(await read()).toMatchObject({ dev: '2.0.0', marked: ['3.0.0'] });
  });

  it('says what a forced downgrade would stop, and offers the way that marks nothing', async () => {
    await cli.run('promote shop staging 3.0.0 --wait');
    await cli.run('promote shop prod 3.0.0 --request');
    const { code, stderr } = await cli.run('promote shop dev 2.0.0 --force');

    expect(code).toBe(3);
    expect(stderr).toContain(
      'This marks 3.0.0 as rolled back, and stops its promotion to prod. Nothing was changed.',
    );
    const [, command] = stderr.match(/older version: promotions (.*)/)!;
    expect(await cli.run(`${command} --wait`)).toMatchObject({ code: 0 });
    expect(await read()).toEqual({ dev: '2.0.0', marked: [], waiting: 1 });
  });
});

import { createSqlite } from '@promotions/testkit/databases';
import { BareRemote } from '@promotions/testkit/git';
import { GitCalls } from '../__testUtils__/GitCalls';
import {
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

/** Tables that only the worker writes, at times that no timer decides. */
const WORKER_WRITE =
  /^(insert into|update|delete from) \W?(promotion_steps|promotion_changes|resource_leases)\b/;

it('a promotion in an environment takes six git processes and 13 writes of its steps', async () => {
  const remote = await BareRemote.start(
    {},
    { 'shop/prod.yaml': values('1.0.0') },
  );
  const { url } = remote;
  const knex = (await createSqlite(true)).connect();
  const running = await startOnBranch(remote, {
    database: { getClient: async () => knex },
    environments: [{ name: 'production', owns: { repositories: [{ url }] } }],
    pipelines: {
      shop: [valuesStage(url, 'prod', { environment: 'production' })],
    },
  });
  const calls = new GitCalls(remote.dir);
  try {
    const shop = running.pipeline('shop');
    await shop.stageWhen('prod', stage => stage.desired);
    await shop.promote('prod', await shop.release('2.0.0'));
    calls.take();
    const statements: string[] = [];
    knex.on('query', ({ sql }) => statements.push(sql));

    const { phase } = await shop.promote('prod', await shop.release('3.0.0'));

    expect(phase).toBe('Succeeded');
    expect(calls.take().join(' ')).toBe(
      'pull status commit diff cat-file push',
    );
    expect(
      statements.filter(sql => WORKER_WRITE.test(sql)).length,
    ).toBeLessThanOrEqual(13);
  } finally {
    calls.stop();
    await running.backend.stop();
    await knex.destroy();
    await remote.stop();
  }
});

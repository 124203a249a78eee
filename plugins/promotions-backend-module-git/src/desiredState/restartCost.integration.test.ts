import { describeSqlite } from '@promotions/testkit/databases';
import { BareRemote } from '@promotions/testkit/git';
import { GitCalls } from '../__testUtils__/GitCalls';
import {
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

const NAMES = Array.from({ length: 40 }, (_, n) => `app${n}`);
const pathOf = (name: string) => `${name}/dev.yaml`;

describeSqlite('a restart with many stages on one branch', databases => {
  const cleanUps: Array<() => unknown> = [];
  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0).reverse()) {
      await cleanUp();
    }
  });

  it('reads only some stages again, and still finds what changed meanwhile', async () => {
    const remote = await BareRemote.start(
      {},
      Object.fromEntries(NAMES.map(name => [pathOf(name), values('1.0.0')])),
    );
    cleanUps.push(() => remote.stop());
    const { database, knex } = await databases.create();
    const stages = [valuesStage(remote.url, 'dev')];
    const pipelines = Object.fromEntries(NAMES.map(name => [name, stages]));
    const first = await startOnBranch(remote, { database, pipelines });
    // Each stage is last read at another commit.
    for (const name of NAMES) {
      await remote.commit('By hand', { [pathOf(name)]: values('2.0.0') });
      await first.backend.client.refreshPipeline(first.pipeline(name).id);
    }
    await first.backend.stop();
    const edited = NAMES.slice(-2);
    await remote.commit(
      'By hand',
      Object.fromEntries(edited.map(name => [pathOf(name), values('3.0.0')])),
    );

    const reverted = NAMES.at(-3)!;
    await remote.commit('By hand', { [pathOf(reverted)]: values('3.0.0') });
    await remote.commit('Revert', { [pathOf(reverted)]: values('2.0.0') });
    const misread = NAMES.at(-4)!;
    // As if an earlier release had read the same files differently.
    await knex('desired_states')
      .where({ pipeline_id: first.pipeline(misread).id })
      .update({ value: 'outdated' });

    const calls = new GitCalls(remote.dir);
    cleanUps.push(() => calls.stop());
    const second = await startOnBranch(remote, { database, pipelines });
    cleanUps.push(() => second.backend.stop());
    await second.poll();

    for (const name of edited) {
      const { desired } = await second.pipeline(name).stage('dev');
      expect(desired).toMatchObject([{ value: '3.0.0' }]);
    }
    const logs = calls.take().filter(command => command === 'log');
    expect(logs.length).toBeLessThan(NAMES.length);
    const changes = await second.pipeline(reverted).outsideChanges();
    expect(changes.slice(-2)).toMatchObject([
      { data: { value: '3.0.0' } },
      { data: { value: '2.0.0' } },
    ]);

    // The remaining pipelines are rechecked during these polls.
    const revisions = () =>
      knex('pipelines')
        .whereNot({ name: misread })
        .orderBy('id')
        .pluck('revision');
    const before = await revisions();
    await remote.commit('Unrelated', { 'README.md': 'First' });
    calls.take();
    await second.poll();
    expect(calls.take().length).toBeLessThanOrEqual(10);
    await second.poll();
    await second.poll();
    expect(await revisions()).toEqual(before);
    const { desired } = await second.pipeline(misread).stage('dev');
    expect(desired).toMatchObject([{ value: '2.0.0' }]);
  }, 300_000);
});

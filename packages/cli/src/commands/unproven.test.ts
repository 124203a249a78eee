import { Store } from '@promotions/backstage-plugin-promotions-backend/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { writeChanges } from '@promotions/testkit/fixtures';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

describeSqlite('a version that has not run', databases => {
  let cli: CliBackend;

  afterAll(() => cli.backend.stop());

  it('is explained by status and why, and promoted with a warning', async () => {
    const { database } = await databases.create();
    cli = await startCliBackend(['auto'], { database });
    // No promotion brings it to dev, so only the stored verification counts.
    await cli.backend.client.setHold('auto', {
      stage: 'dev',
      origin: 'default',
    });
    const { id: freight } = await cli.backend.client.createFreight('auto', {
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
    });
    const { id } = (await cli.backend.client.getBoard('auto')).pipeline;
    const store = await Store.create({ database });
    const now = new Date();
    const verified = [
      {
        stage: 'dev',
        freight,
        at: now.toISOString(),
        evidenceGap: 'idle' as const,
      },
    ];
    // The engine writes too, so the revision can be outdated.
    await until(async () => {
      const { revision } = (await store.readSnapshot(id))!;
      return writeChanges(store, id, revision, { verified }, now).then(
        () => true,
        () => false,
      );
    });

    for (const command of ['status auto', 'why auto staging']) {
      const { stdout } = await cli.run(command);
      expect(stdout).toContain('1.0.0 is not known to have run');
      expect(stdout).toMatch(/Scale up an earlier stage.*allowIdleUpstream/);
    }
    const { stdout, stderr, code } = await cli.run(
      'promote auto staging 1.0.0',
    );
    expect(stdout + stderr).toContain('Warning: It is not known to have run');
    expect(code).toBe(0);
  });
});

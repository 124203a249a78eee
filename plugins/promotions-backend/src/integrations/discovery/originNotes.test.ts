import { HostError } from '@promotions/backstage-plugin-promotions-node/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { readSnapshot } from '../../engine/changePipeline';
import { setUp } from './__testUtils__/setUp';

describeAnyDatabase('a failing origin', databases => {
  it('wakes its pipeline only when the failure starts, widens or ends', async () => {
    const { poll, access, id, list, engine, notes } = await setUp(databases);
    Object.assign(list, { diagnose: () => ({ outage: 'Registry ghcr.io' }) });
    const after = async (images: Parameters<typeof poll>[0][string]) => {
      const before = await readSnapshot(access, id);
      engine.enqueued.length = 0;
      await poll({ images });
      const { revision, originNotes } = await readSnapshot(access, id);
      expect(await notes()).toEqual(originNotes);
      expect(engine.enqueued).toHaveLength(revision - before.revision);
      return [revision - before.revision, ...originNotes];
    };
    const note = {
      origin: 'app',
      failed: true,
      since: '2026-11-21T12:02:00.000Z',
    };
    const outage = { ...note, outage: 'Registry ghcr.io' };
    expect([
      await after({ artifacts: [] }),
      await after(new Error('404')),
      await after(new HostError('502', 'unavailable')),
      await after(new HostError('503', 'unavailable')),
      await after({ artifacts: [] }),
      await after(new Error('404')),
    ]).toEqual([
      [0],
      [1, { ...note, message: '404' }],
      [1, { ...outage, message: '502' }],
      [0, { ...outage, message: '503' }],
      [1],
      [1, { ...note, message: '404', since: '2026-11-21T12:06:00.000Z' }],
    ]);
  });
});

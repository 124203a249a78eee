import { ADA, createTestEngine } from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { checks } from '../tables/checks';
import { conditions } from '../tables/conditions';
import { WaitingStore } from './WaitingStore';

describeEachDatabase('WaitingStore', databases => {
  it('finds waiting work only by its pull request, commit or due time', async () => {
    const { store, engine, id, clock, ...setup } =
      await createTestEngine(databases);
    const freight = await setup.freight('1');
    await engine.createPromotion(id, { stage: 'dev', freight }, ADA);
    const at = clock.now.toISOString();
    const url = 'https://forge.test/acme/a/pull/17';
    await store.database.write(async tx => {
      await tx('promotion_steps').update({
        state: 'Running',
        uses: 'merge',
        output: '{"commit":"abc"}',
      });
      await tx(conditions.name).insert({
        pipeline_id: id,
        ...conditions.toRow({
          stage: 'dev',
          type: 'PullRequestOpen',
          status: 'True',
          source: 'step',
          url,
          observedAt: at,
          lastTransitionAt: at,
        }),
      });
      await tx(checks.name).insert({
        pipeline_id: id,
        ...checks.toRow({
          stage: 'dev',
          freight,
          gate: 'ci',
          fingerprint: '',
          failures: 0,
          answer: { at, status: 'True', response: 'acme/a' },
          askAgainAt: '2030-01-01T00:00:00.000Z',
        }),
      });
    });
    const waiting = new WaitingStore(store.database);
    expect(await waiting.openRequests(17)).toEqual([
      { pipelineId: id, stage: 'dev', url },
    ]);
    expect(await waiting.openRequests(7)).toEqual([]);
    expect(await waiting.waitingAfter('abc', ['merge'])).toEqual([id]);
    expect(await waiting.waitingAfter('def', ['merge'])).toEqual([]);
    expect(await waiting.waitingAfter('abc', ['other'])).toEqual([]);
    expect(await waiting.waitingAfter('commit', ['merge'])).toEqual([]);
    expect(await waiting.scheduledChecks(clock.now)).toMatchObject([
      { pipelineId: id, gate: 'ci' },
    ]);
    expect(await waiting.scheduledChecks(new Date('2031-01-01'))).toEqual([]);
  });
});

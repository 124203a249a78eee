import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { AUTOMATIC, Scenario, withScenario } from './__testUtils__/Scenario';

// Concurrent tests share the CPU.
jest.setTimeout(120_000);

const values = (tag: string) => ({
  'dev/values.yaml': `image:\n  tag: ${tag}\n`,
});

function stageWhen(s: Scenario, isMet: (stage: BoardStage) => unknown) {
  return until(async () => {
    const stage = await s.stage();
    return Boolean(isMet(stage)) && stage;
  });
}

/** Creates a version, and waits until the policy has opened its pull request. */
async function propose(s: Scenario, version: string): Promise<string> {
  const count = s.repo.pulls.length;
  const { id } = await s.freight(version);
  await until(() => s.repo.pulls.length > count);
  return id;
}

async function release(s: Scenario, version: string): Promise<string> {
  const id = await propose(s, version);
  await s.repo.merge(s.repo.pulls.length, 'squash');
  await stageWhen(s, ({ current }) => current[0]?.freight === id);
  return id;
}

async function poll(s: Scenario) {
  await s.runTask('poll-desired-state');
  const { desired, holds } = await s.stage();
  const { items } = await s.timeline();
  const changes = items.filter(({ kind }) => kind === 'stage.changedOutside');
  return { freight: desired?.[0].freight, holds, changes };
}

// One block, because Jest overlaps the waits of tests only within a block.
describe('the desired state of a stage with pull requests', () => {
  it.concurrent.each(['merge', 'squash', 'rebase'] as const)(
    'follows a %s after other edits, and not the open pull request',
    withScenario(async (s, method: 'merge' | 'squash' | 'rebase') => {
      await s.open(s.strategy(), AUTOMATIC);
      const old = await release(s, '2.0.0');
      const next = await propose(s, '3.0.0');
      await s.repo.commit({ 'eu/values.yaml': 'replicas: 3\n' });
      expect(await poll(s)).toEqual({ freight: [old], holds: [], changes: [] });

      await s.repo.merge(2, method);

      // The first poll can precede the step that waits for the merge.
      const merged = { freight: [next], holds: [], changes: [] };
      expect(await poll(s)).toEqual(merged);
      await stageWhen(s, ({ current }) => current[0].freight === next);
      expect(await poll(s)).toEqual(merged);
    }),
  );

  it.concurrent(
    'opens no pull request over a change by hand',
    withScenario(async s => {
      await s.open(s.strategy(), AUTOMATIC);
      const bad = await release(s, '2.0.0');
      const commit = await s.repo.commit(values('1.0.0'));

      await s.freight('3.0.0');

      const stage = await stageWhen(
        s,
        ({ lastPromotion }) => lastPromotion?.phase === 'Aborted',
      );
      expect(stage.desired).toMatchObject([
        { change: { commit, replaced: [bad] } },
      ]);
      expect(stage.holds).toHaveLength(1);
      expect(s.repo.pulls).toHaveLength(1);
    }),
  );

  it.concurrent(
    'closes an open pull request after a change by hand',
    withScenario(async s => {
      await s.open(s.strategy(), AUTOMATIC);
      await release(s, '2.0.0');
      await propose(s, '3.0.0');

      await s.repo.commit(values('1.0.0'));

      expect((await poll(s)).holds).toHaveLength(1);
      await stageWhen(s, it => it.lastPromotion?.phase === 'Aborted');
      await until(() => s.repo.pulls[1].state === 'closed');
      expect(await s.repo.file('dev/values.yaml')).toContain('1.0.0');
    }),
  );

  it.concurrent.each(['merge', 'squash', 'rebase'] as const)(
    'names a pull request that a reviewer changed before a %s, and does not count its version',
    withScenario(async (s, method: 'merge' | 'squash' | 'rebase') => {
      await s.open(s.strategy(), AUTOMATIC);
      await release(s, '2.0.0');
      const next = await propose(s, '3.0.0');
      await s.repo.commit(values('2.0.1'), { branch: s.repo.pulls[1].head });

      await s.repo.merge(2, method);

      const { lastPromotion } = await stageWhen(s, it =>
        it.lastPromotion?.freight.includes(next),
      );
      await s.ended(lastPromotion!.id);
      const { freight, holds, changes } = await poll(s);
      expect([...changes.map(it => it.message), holds[0].reason]).toEqual(
        Array(2).fill(
          expect.stringContaining('Pull request #2 changed dev to 2.0.1'),
        ),
      );
      expect(freight).toEqual([]);
      expect(holds).toHaveLength(1);
      const board = await s.client.getBoard(lastPromotion!.pipelineId);
      const { status } = board.freight.find(({ id }) => id === next)!;
      expect(status.verifiedIn).toEqual({});
    }),
  );

  it.concurrent.each(['open', 'merged'])(
    'rolls back a fix only if it reached the stage: %s pull request',
    withScenario(async (s, fate: string) => {
      await s.open(s.strategy(), AUTOMATIC);
      const good = await release(s, '2.0.0');
      const bad = await release(s, '3.0.0');
      const fix = await propose(s, '3.0.1');
      await until(async () => {
        const { source, status } = (await s.condition()) ?? {};
        return status === 'True' && source === 'promotion:git-wait-for-pr';
      });
      if (fate === 'merged') {
        await s.repo.merge(3, 'squash');
      }

      const id = await s.request(good);

      await until(() => s.repo.pulls.length === 4);
      const { rollback, pipelineId } = await s.client.getPromotion(id);
      const { freight } = await s.client.getBoard(pipelineId);
      const marked = freight.filter(it => it.status.rolledBackFrom);
      expect(marked.map(it => it.id).sort()).toEqual(rollback?.from.sort());
      const withFix = expect.arrayContaining([fix]);
      expect(rollback?.from).toEqual(fate === 'merged' ? withFix : [bad]);
    }),
  );

  it.concurrent(
    'names a change by hand until the pull request to keep it is merged',
    withScenario(async s => {
      const byHand = (tag: string) => ({
        'dev/values.yaml': `team: none\nimage:\n  tag: ${tag}\n`,
      });
      // The second key gives the pull request something to change.
      await s.open(
        s.strategy().replace('set: {', 'set: { team: shop,'),
        AUTOMATIC,
      );
      await s.repo.commit(byHand('1.0.0'));
      const kept = await release(s, '2.0.0');
      await release(s, '3.0.0');
      const commit = await s.repo.commit(byHand('2.0.0'));
      await poll(s);

      const id = await s.request(kept);
      await stageWhen(s, it =>
        it.findings?.some(({ kind }) => kind === 'waitingForMerge'),
      );
      await poll(s);

      expect((await s.stage()).findings?.[0]).toMatchObject({
        kind: 'changedOutside',
        cause: { commits: [commit] },
        actions: [{ kind: 'merge' }],
      });

      await s.repo.merge(3, 'squash');
      await s.ended(id);
      const { desired, holds } = await s.stage();
      expect(desired?.[0].change).toBeUndefined();
      expect(holds.map(it => it.cause)).not.toContain('outsideChange');
    }),
  );

  it.concurrent(
    'goes forward from the version that a revert restored',
    withScenario(async s => {
      await s.open(s.strategy(), AUTOMATIC);
      const restored = await release(s, '2.0.0');
      const between = await release(s, '3.0.0');
      await release(s, '4.0.0');
      await s.repo.commit(values('2.0.0'));
      await poll(s);
      const { pipelineId } = (await s.stage()).lastPromotion!;

      const { promotion } = await s.client.createPromotion(pipelineId, {
        stage: 'dev',
        freight: between,
        rollback: false,
      });
      await s.client.abortPromotion(promotion!.id);
      await s.ended(promotion!.id);

      const kept = await s.ended(await s.request(restored));
      expect(kept.phase).toBe('Succeeded');
      expect(kept.rollback).toEqual({ from: [] });
    }),
  );
});

import { until } from '@promotions/testkit/engine';
import {
  ANALYSIS,
  buildBlueGreen,
  buildCanary,
  buildRollout,
  PAUSE,
  POST_SYNC_HOOK,
} from './lib/manifests';
import { readRefusal, Shop } from './lib/Shop';
import { Situation } from './lib/Suite';

const PAUSED = /A rollout in prod is paused/;
const ROLLBACK_PAUSED = /The rollback of prod to 1.0.0 is paused/;

/** Promotes 1.1.0, and waits for its first pause. */
async function pause(shop: Shop, step?: number) {
  await shop.promote('1.1.0');
  await shop.reach('1.1.0', 'Suspended', step);
  return shop.expectFinding('canaryPaused');
}

async function rollBackAfterPromotion(shop: Shop, step?: number) {
  await pause(shop, step);
  await shop.act('continue');
  await shop.expectVerified('1.1.0');

  await shop.promote('1.0.0');
  await shop.reach('1.0.0', 'Suspended', step);
  const finding = await shop.expectFinding('rollbackPaused');
  expect(finding).toMatchObject({
    tone: 'danger',
    advice: [shop.hasDetails ? 'finishRollback' : 'finishInArgoCd'],
  });
  await shop.expectNotified(ROLLBACK_PAUSED);
  return finding;
}

async function expectRolledBack(shop: Shop) {
  await shop.reach('1.0.0', 'Healthy');
  await until(async () => {
    const { findings = [], canaries } = await shop.stage();
    const kinds = findings.map(it => it.kind).sort();
    return !canaries && `${kinds}` === 'rolledBack,verified';
  });
}

async function abort(shop: Shop) {
  shop.world.setScore(shop.component, 10);
  await shop.promote('1.1.0');
  await shop.reach('1.1.0', 'Degraded');
}

function freeze({ backend, component }: Shop) {
  return backend.client.createFreeze({
    name: component.name,
    reason: 'Sale',
    entities: { 'metadata.name': component.name },
    windows: [{ schedule: '* * * * *', duration: '1h' }],
  });
}

export const situations: Situation[] = [
  {
    title: 'passes one pause with a double click',
    name: 'pauses',
    manifests: [buildCanary(PAUSE, { setWeight: 50 }, PAUSE)],
    transports: ['api', 'both'],
    async run(shop) {
      const { client, runCommand } = shop.backend;
      const { summary, advice } = await pause(shop, 2);
      expect(summary).toMatch(
        /is waiting for a person at step 2 of 4. Pods: 1 with 1.1.0, and 3 with 1.0.0/,
      );
      expect(advice).toEqual(['continueCanary', 'rollBack']);
      await shop.expectNotified(/step 2 of 4/);

      const click = () =>
        shop.request('continue', { freight: '1.1.0', step: 2 });
      const clicks = await Promise.allSettled([click(), click(), click()]);
      expect(clicks.filter(it => it.status === 'fulfilled')).toHaveLength(1);
      await shop.reach('1.1.0', 'Suspended', 4);
      expect(await readRefusal(click())).toMatch(/^409 /);
      await shop.expectNotified(/step 4 of 4. Pods: 2 with 1.1.0/);
      expect(await shop.world.listActions(shop.component)).toEqual(['resume']);

      const command = (...args: string[]) =>
        runCommand('continue', 'prod', ...args);
      expect((await command('1.1.0')).stderr).toContain('step: required');
      expect((await command('1.0.0', '--step', '4')).stderr).toContain(
        'at another version or step',
      );
      expect(await command('1.1.0', '--step', '4')).toMatchObject({ code: 0 });
      await shop.expectVerified('1.1.0');

      const { items } = await client.listChangeLog({
        entityRef: `component:default/${shop.component.name}`,
      });
      expect(items.filter(it => it.canaryAction)).toMatchObject(
        [4, 2].map(step => ({
          actor: 'user:default/ada',
          name: expect.stringContaining(`at step ${step}`),
          versions: ['1.1.0'],
          outcome: 'Succeeded',
        })),
      );
    },
  },
  {
    title: 'notifies of a pause at the deadline if it cannot tell its kind',
    name: 'deadline',
    manifests: [buildCanary(PAUSE)],
    transports: ['api', 'kubernetes'],
    hasShortDeadline: true,
    async run(shop) {
      const { needs } = await pause(shop, 2);
      expect(needs).toBe(shop.hasDetails ? 'owners' : 'nobody');
      await shop.expectNotified(PAUSED);

      // A return to the stable version skips the steps.
      await shop.promote('1.0.0');
      await expectRolledBack(shop);
      await shop.expectNotified(/no longer waits for a person/);
      expect(shop.notifications.filter(it => /paused/.test(it))).toEqual([
        expect.stringMatching(/^A rollout in prod is paused/),
        expect.stringMatching(/^The rollout in prod no longer waits/),
      ]);
    },
  },
  {
    title: 'raises an alarm if a rollback pauses, and finishes it in a freeze',
    name: 'rollback',
    manifests: [buildCanary(PAUSE)],
    transports: ['api', 'kubernetes', 'both'],
    async run(shop) {
      const { summary } = await rollBackAfterPromotion(shop, 2);
      expect(summary).toContain(
        shop.hasDetails ? 'and 3 with 1.1.0' : 'two versions may be running',
      );
      await freeze(shop);
      await shop.act('finish');
      await expectRolledBack(shop);
    },
  },
  {
    title: 'switches blue-green, and finishes its rollback',
    name: 'blue-green',
    manifests: buildBlueGreen({ autoPromotionEnabled: false }),
    transports: ['api', 'kubernetes'],
    async run(shop) {
      const { summary } = await rollBackAfterPromotion(shop);
      expect(summary).toContain(
        shop.hasDetails ? '100% for 1.1.0' : 'is paused',
      );
      await shop.act('finish');
      await expectRolledBack(shop);
    },
  },
  {
    title: 'stays calm during a timed pause and an analysis',
    name: 'timed',
    manifests: [buildCanary({ pause: { duration: '60s' } }, ANALYSIS)],
    transports: ['api', 'kubernetes'],
    async run(shop) {
      await shop.promote('1.1.0');
      await shop.reach('1.1.0', 'Suspended', 2);
      const finding = await (shop.hasDetails
        ? shop.expectFinding('canaryRunning', /paused at step 2 of 3 until/)
        : shop.expectFinding('canaryPaused'));
      expect(finding.needs).toBe('nobody');
      await shop.reach('1.1.0', 'Progressing', 3);
      await (shop.hasDetails
        ? shop.expectFinding('canaryRunning', /running its analysis/)
        : shop.expectFinding('deploying'));
      await shop.expectVerified('1.1.0');
      expect(shop.notifications.join()).not.toMatch(/rollout|unhealthy/i);
    },
  },
  {
    title: 'repeats an inconclusive analysis',
    name: 'inconclusive',
    manifests: [buildCanary(ANALYSIS)],
    transports: ['api'],
    async run(shop) {
      shop.world.setScore(shop.component, 70);
      await pause(shop, 2);
      await shop.expectNotified(/has an inconclusive analysis/);
      shop.world.setScore(shop.component, 100);
      await shop.act('continue');
      await shop.expectVerified('1.1.0');
    },
  },
  {
    title: 'shows a setting that goes through the canary as paused',
    name: 'setting',
    manifests: [buildCanary(PAUSE)],
    transports: ['api', 'kubernetes'],
    async run(shop) {
      await shop.changeSetting();
      await shop.reach('1.0.0', 'Suspended', 2);
      await shop.expectFinding(
        'canaryPaused',
        shop.hasDetails ? /1 with the changed configuration/ : /is paused/,
      );
      const { findings } = await shop.stage();
      expect(findings!.map(it => it.kind)).toEqual(['canaryPaused']);
      await shop.act('continue');
      await shop.expectVerified('1.0.0');
    },
  },
  {
    title: 'explains an abort, and advises a retry of the Rollout',
    name: 'abort',
    manifests: [buildCanary(ANALYSIS)],
    transports: ['api', 'kubernetes'],
    async run(shop) {
      await abort(shop);
      const { advice } = await (shop.hasDetails
        ? shop.expectFinding(
            'canaryAborted',
            /was aborted \(.*success-rate.*Pods: 0 with 1.1.0/,
          )
        : shop.expectFinding('deployFailed'));
      expect(advice).toContain(
        shop.hasDetails ? 'retryCanary' : 'retryInArgoCd',
      );
      expect(JSON.stringify((await shop.stage()).findings)).not.toContain(
        'promoteAgain',
      );
      await shop.expectNotified(/was aborted|failed to deploy/);

      shop.world.setScore(shop.component, 100);
      await shop.act('retry');
      await shop.expectVerified('1.1.0');
    },
  },
  {
    title: 'lets a policy roll an aborted version back',
    name: 'policy',
    manifests: [buildCanary(ANALYSIS)],
    transports: ['api', 'kubernetes'],
    autoRollback: true,
    async run(shop) {
      await abort(shop);
      await expectRolledBack(shop);
      expect(await shop.world.listActions(shop.component)).toEqual([]);
    },
  },
  {
    title: 'does not continue in a freeze, or with a rejected version',
    name: 'blocked',
    manifests: [buildCanary(PAUSE)],
    transports: ['api'],
    async run(shop) {
      const { client, pipelineId } = shop.backend;
      const expectBlocked = async (cause: RegExp) => {
        expect(await readRefusal(shop.act('continue'))).toMatch(cause);
        const { actions } = await shop.expectFinding('canaryPaused');
        expect(actions[0].text).toMatch(cause);
      };
      await pause(shop, 2);
      const { id } = await freeze(shop);
      await expectBlocked(/Sale/);
      await client.deleteFreeze(id);
      await client.rejectFreight(pipelineId, {
        freight: '1.1.0',
        reason: 'It leaks',
      });
      expect(await readRefusal(shop.act('continue'))).toMatch('It leaks');
      expect(await shop.world.listActions(shop.component)).toEqual([]);
    },
  },
  {
    title: 'names the one of several Rollouts that waits',
    name: 'several',
    manifests: [buildCanary(PAUSE), buildRollout({ canary: {} }, 'worker')],
    transports: ['api'],
    async run(shop) {
      await pause(shop, 2);
      expect((await shop.stage()).canaries).toMatchObject([
        { name: 'web', target: 'eu', action: 'continue' },
      ]);
      await shop.act('continue');
      await shop.expectVerified('1.1.0');
    },
  },
  {
    title: 'continues and rolls back while the sync waits to run a hook',
    name: 'hook',
    manifests: [buildCanary(PAUSE), POST_SYNC_HOOK],
    transports: ['api', 'kubernetes'],
    needsSync: true,
    async run(shop) {
      await rollBackAfterPromotion(shop, 2);
      await shop.act('finish');
      await expectRolledBack(shop);
    },
  },
];

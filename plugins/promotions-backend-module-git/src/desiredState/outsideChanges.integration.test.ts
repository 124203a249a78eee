import { describeAnyDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote, GitServerOptions } from '@promotions/testkit/git';
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  pushingStage,
  SharedBranchOptions,
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

jest.setTimeout(120_000);

const TARGET = { targets: [{ name: 'eu' }] };
const AUTOMATIC = [
  {
    name: 'auto',
    stages: ['prod'],
    autoPromotion: true,
    allowUnwatchedUpstream: true,
  },
];

const cleanUps: Array<() => Promise<void>> = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) {
    await cleanUp();
  }
});

describeAnyDatabase('changes outside Promotions', databases => {
  /** `stages` has the further keys of each stage of the pipeline `shop`. */
  async function setUp(
    stages: Record<string, object>,
    options: Partial<SharedBranchOptions> = {},
    server: Partial<GitServerOptions> = {},
  ) {
    const remote = await BareRemote.start(server, {
      'shop/staging.yaml': values('1.0.0'),
      'shop/prod.yaml': values('1.0.0'),
    });
    cleanUps.push(() => remote.stop());
    const { database, knex } = await databases.create();
    const { backend, poll, pipeline } = await startOnBranch(remote, {
      database,
      pipelines: {
        shop: Object.entries(stages).map(([name, extra]) =>
          valuesStage(remote.url, name, extra),
        ),
      },
      ...options,
    });
    cleanUps.push(() => backend.stop());
    const setByHand = (stage: string, tag: string) =>
      remote.commit('By hand', { [`shop/${stage}.yaml`]: values(tag) });
    return { remote, backend, knex, poll, setByHand, shop: pipeline('shop') };
  }

  it('shows what git has before the first promotion, and does not go below it', async () => {
    const { remote, shop } = await setUp(
      { prod: TARGET },
      { policies: AUTOMATIC },
    );
    const first = await shop.stageWhen('prod', ({ desired }) => desired);
    expect(first.serving).toMatchObject({
      source: 'git',
      freight: [],
      value: '1.0.0',
    });
    await shop.release('0.9.0');
    expect((await shop.stage('prod')).autoPromotion.message).toBe(
      'prod has 1.0.0 in git, which is newer than 0.9.0. A policy never downgrades.',
    );
    const { decision } = await shop.client.createPromotion(shop.id, {
      stage: 'prod',
      freight: '0.9.0',
      dryRun: true,
    });
    expect(decision.overwrites).toBe(
      'prod has 1.0.0 in git, which is newer than 0.9.0.',
    );
    const same = await shop.release('1.0.0');
    expect((await shop.stage('prod')).desired).toMatchObject([
      { freight: [same] },
    ]);
    const newer = await shop.release('1.1.0');
    await shop.stageWhen(
      'prod',
      ({ current }) => current[0]?.freight === newer,
    );
    expect(await remote.file('shop/prod.yaml')).toContain('tag: 1.1.0');
  });

  it('leaves the first promotion to a user if the value in git has no order', async () => {
    const { remote, shop, setByHand, poll } = await setUp(
      { prod: {} },
      { policies: AUTOMATIC },
    );
    await shop.stageWhen('prod', ({ desired }) => desired);
    await setByHand('prod', 'f3a91bc');
    await poll();
    const forgotten = await shop.release('1.0.0');

    const { findings } = await shop.stageWhen('prod', ({ autoPromotion }) =>
      autoPromotion.message.includes(
        'f3a91bc in git, which may be newer than 1.0.0',
      ),
    );
    expect(findings!.map(({ kind }) => kind)).toContain('manual');
    expect(await remote.file('shop/prod.yaml')).toContain('f3a91bc');

    await shop.promote('prod', forgotten);
    const next = await shop.release('1.1.0');
    await shop.stageWhen('prod', ({ current }) => current[0]?.freight === next);
  });

  it('overwrites a placeholder automatically', async () => {
    const { shop, setByHand, poll } = await setUp(
      { prod: {} },
      { policies: AUTOMATIC },
    );
    await setByHand('prod', 'none');
    await poll();
    const first = await shop.release('1.0.0');

    const { current } = await shop.stageWhen('prod', it => it.current[0]);
    expect(current[0].freight).toBe(first);
  });

  it('does not verify a version whose tag was set back, until it is promoted again', async () => {
    const { remote, shop, setByHand } = await setUp(
      { staging: TARGET, prod: {} },
      { policies: AUTOMATIC },
    );
    const [old, bad] = [
      await shop.release('1.0.0'),
      await shop.release('3.0.0'),
    ];
    await shop.promote('staging', bad);
    const commit = await setByHand('staging', '1.0.0');
    const staging = await shop.report('staging', commit);
    expect(staging.serving?.facts).toMatchObject([
      { promoted: bad, inGit: { freight: [old] }, given: { freight: [old] } },
    ]);
    expect(staging.run?.state).toBe('Superseded');
    const status = await shop.status(bad);
    expect(status.verifiedIn).toEqual({});
    expect(status.rolledBackFrom).toMatchObject({ staging: { by: 'Dev' } });
    expect(await shop.outsideChanges()).toMatchObject([
      { stage: 'staging', data: { commit, author: 'Dev', replaced: [bad] } },
    ]);

    const again = await shop.promote('staging', bad);
    expect(again.decision.overwrites).toBe(
      `Dev changed staging to 1.0.0 outside Promotions (commit ${commit.slice(
        0,
        8,
      )}).`,
    );
    await shop.report('staging', await remote.served('rev-parse', 'main'));
    await shop.stageWhen('prod', ({ current }) => current[0]?.freight === bad);
    expect((await shop.status(bad)).rolledBackFrom).toBeUndefined();
  });

  it('stops a policy at the push, before any poll or report, until automation is resumed', async () => {
    const { remote, shop, setByHand } = await setUp(
      { prod: {} },
      { policies: AUTOMATIC },
    );
    const bad = await shop.release('2.0.0');
    await shop.stageWhen('prod', ({ current }) => current[0]?.freight === bad);
    const commit = await setByHand('prod', 'v0.0.9-hotfix');
    const next = await shop.release('3.0.0');
    const prod = await shop.stageWhen(
      'prod',
      it => it.lastPromotion?.phase === 'Aborted',
    );
    const cause = `Dev changed prod to v0.0.9-hotfix outside Promotions (commit ${commit.slice(
      0,
      8,
    )}).`;
    expect(prod).toMatchObject({
      desired: [
        { value: 'v0.0.9-hotfix', change: { commit, replaced: [bad] } },
      ],
      holds: [{ by: 'promotions', reason: cause }],
      lastPromotion: { message: cause },
    });
    expect(prod.lastPromotion?.desiredState).toBeUndefined();
    expect(await remote.served('rev-parse', 'main')).toBe(commit);

    // A manual promotion that does not get through accepts nothing.
    const hook = join(remote.dir, 'served/.hooks/pre-receive');
    await writeFile(hook, '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    expect((await shop.promote('prod', next)).phase).not.toBe('Succeeded');
    await rm(hook);
    expect((await shop.stage('prod')).holds).toMatchObject([
      { cause: 'outsideChange' },
    ]);

    const last = await shop.release('4.0.0');
    await shop.client.liftHold(shop.id, { stage: 'prod', origin: 'default' });
    const resumed = await shop.stageWhen(
      'prod',
      it => it.current[0]?.freight === last,
    );
    expect(resumed.desired).toMatchObject([{ freight: [last] }]);
    expect(resumed.desired?.[0].change).toBeUndefined();
    // The version that was taken out is not a way back.
    const baseline = await shop.client.getFreight(shop.id, '1.0.0');
    expect(resumed.rollback?.freight).toBe(baseline.id);
  });

  it('warns in a dry run of a change that no poll has seen', async () => {
    const { shop, setByHand } = await setUp({ prod: {} });
    const freight = await shop.release('2.0.0');
    await shop.promote('prod', freight);
    await setByHand('prod', '1.0.1');
    await until(async () => {
      const request = { stage: 'prod', freight, dryRun: true };
      const { decision } = await shop.client.createPromotion(shop.id, request);
      return decision.overwrites;
    });
    expect((await shop.stage('prod')).desired).toMatchObject([
      { value: '1.0.1' },
    ]);
  });

  it('writes to no target if another target of the stage was changed', async () => {
    const files = { 'eu.yaml': values('1.0.0'), 'us.yaml': values('1.0.0') };
    const remote = await BareRemote.start({}, files);
    cleanUps.push(() => remote.stop());
    const set = { 'image.tag': '${{ freight.version }}' };
    const update = {
      uses: 'yaml-update',
      with: { path: '${{ target.name }}.yaml', set },
    };
    const targets = [{ name: 'eu' }, { name: 'us' }];
    const prod = pushingStage(remote.url, 'prod', [update], { targets });
    const promotion = { ...prod.promotion, forEachTarget: true };
    const { backend, pipeline } = await startOnBranch(remote, {
      database: (await databases.create()).database,
      pipelines: { shop: [{ ...prod, promotion }] },
      policies: AUTOMATIC,
    });
    cleanUps.push(() => backend.stop());
    const shop = pipeline('shop');
    await shop.release('2.0.0');
    await shop.stageWhen('prod', ({ current }) => current.length);
    const commit = await remote.commit('Hotfix', {
      'us.yaml': values('1.0.1'),
    });
    const next = await shop.release('3.0.0');
    const stopped = await shop.stageWhen('prod', it =>
      it.lastPromotion?.freight.includes(next),
    );
    expect(stopped.lastPromotion?.message).toContain(
      'changed prod/us to 1.0.1',
    );
    expect(await remote.served('rev-parse', 'main')).toBe(commit);
  });

  it('does not ship a version that was reverted upstream a moment ago', async () => {
    const gates = [{ name: 'go', approval: {} }];
    const { remote, backend, shop } = await setUp(
      { staging: {}, prod: { gates } },
      { policies: AUTOMATIC },
    );
    const bad = await shop.release('2.0.0');
    await shop.promote('staging', bad);
    await remote.commit('Sync', {});
    await remote.commit('Revert', { 'shop/staging.yaml': values('1.0.0') });
    await backend.as('rita').approve(shop.id, {
      stage: 'prod',
      freight: bad,
      gate: 'go',
      decision: 'approve',
    });
    const prod = await shop.stageWhen('prod', it => it.lastPromotion);
    expect(prod.lastPromotion).toMatchObject({
      phase: 'Aborted',
      message: expect.stringContaining('back after this request'),
    });
    expect(prod.autoPromotion.message).toContain('rolled back in staging');
    expect(await remote.file('shop/prod.yaml')).toContain('tag: 1.0.0');
  });

  it('records every outside commit, and resumes when the version is back', async () => {
    const { shop, poll, setByHand } = await setUp(
      { prod: {} },
      { policies: AUTOMATIC },
    );
    const two = await shop.release('2.0.0');
    await shop.stageWhen('prod', ({ current }) => current[0]?.freight === two);
    const commits = [
      await setByHand('prod', '2.0.1'),
      await setByHand('prod', '2.0.2'),
    ];
    await poll();
    expect((await shop.stage('prod')).holds).toHaveLength(1);
    // A newer version is no rollback.
    expect((await shop.status(two)).rolledBackFrom).toBeUndefined();
    commits.push(await setByHand('prod', '2.0.0'));
    await poll();
    await poll();
    expect((await shop.stage('prod')).holds).toEqual([]);
    expect((await shop.outsideChanges()).map(it => it.data?.commit)).toEqual(
      commits,
    );
  });

  it('ignores a squashed history, but not a force push that loses the version', async () => {
    const { remote, shop, poll } = await setUp({ prod: {} });
    const first = await remote.served('rev-parse', 'main');
    const two = await shop.release('2.0.0');
    await shop.promote('prod', two);
    await poll();
    const squashed = await remote.served(
      'commit-tree',
      'main^{tree}',
      '-p',
      first,
      '-m',
      'Squash',
    );
    await remote.served('update-ref', 'refs/heads/main', squashed);
    await poll();
    expect(await shop.outsideChanges()).toEqual([]);
    await remote.served('update-ref', 'refs/heads/main', first);
    await poll();
    expect(await shop.outsideChanges()).toMatchObject([
      { data: { author: 'A force push', value: '1.0.0', replaced: [two] } },
    ]);
  });

  it('is unknown while the file or the repository cannot be read', async () => {
    const { remote, shop, poll, setByHand } = await setUp({ prod: TARGET });
    const two = await shop.release('2.0.0');
    await shop.promote('prod', two);
    const errorAfterPoll = async () => {
      await poll();
      return (await shop.stage('prod')).desired?.[0].error;
    };
    await remote.commit('Break', { 'shop/prod.yaml': 'image: [' });
    expect(await errorAfterPoll()).toContain('shop/prod.yaml');
    await setByHand('prod', '2.0.0');
    expect(await errorAfterPoll()).toBeUndefined();
    await remote.server.stop();
    expect(await errorAfterPoll()).toMatch(/^git ls-remote failed/);
    expect((await shop.stage('prod')).serving?.facts[0].inGit).toBeUndefined();
    expect((await shop.status(two)).rolledBackFrom).toBeUndefined();
    expect(await shop.outsideChanges()).toEqual([]);
  });

  it('are still read for a promotion that finishes during a shutdown', async () => {
    const { remote, backend, knex, shop, setByHand } = await setUp({
      prod: {},
    });
    await shop.promote('prod', await shop.release('2.0.0'));
    await setByHand('prod', '2.0.1');
    const pushing = join(remote.dir, 'pushing');
    await writeFile(
      join(remote.dir, 'served/.hooks/pre-receive'),
      `#!/bin/sh\ntouch '${pushing}'\nsleep 1\n`,
      { mode: 0o755 },
    );
    const freight = await shop.release('3.0.0');
    await shop.client.createPromotion(shop.id, { stage: 'prod', freight });
    await until(() => existsSync(pushing));
    await backend.stop();
    expect(await knex('promotions').pluck('phase')).toEqual([
      'Succeeded',
      'Succeeded',
    ]);
  });

  it('are left to another replica if git does not respond during a shutdown', async () => {
    let pushes = 0;
    let isStalled = false;
    const stallAfterTwoPushes: Partial<GitServerOptions> = {
      onPush: async moment => {
        pushes += moment === 'after' ? 1 : 0;
      },
      forge: async () => {
        isStalled = pushes === 2;
        return isStalled;
      },
    };
    const { backend, knex, shop, setByHand } = await setUp(
      { prod: {} },
      { limits: { drain: '1s' } },
      stallAfterTwoPushes,
    );
    await shop.promote('prod', await shop.release('2.0.0'));
    await setByHand('prod', '2.0.1');
    const freight = await shop.release('3.0.0');
    await shop.client.createPromotion(shop.id, { stage: 'prod', freight });
    await until(() => isStalled);
    await backend.stop();
    expect(await knex('promotions').orderBy('id')).toMatchObject([
      { phase: 'Succeeded' },
      { phase: 'Running', lease_worker: null },
    ]);
  });

  it('restarts a retry from the clone after the tag was set back', async () => {
    // No grant allows the request, so the step fails.
    const after = [
      { uses: 'http', with: { url: 'https://${{ freight.alias }}.invalid' } },
    ];
    const { shop, setByHand } = await setUp({ prod: { after } });
    const failed = await shop.promote('prod', await shop.release('4.0.0'));
    const start = async () => (await shop.client.previewRetry(failed.id)).start;
    expect(await start()).toMatchObject({ continuesAt: { uses: 'http' } });
    await setByHand('prod', '1.0.0');
    expect(await start()).toMatchObject({ restartReason: 'StageChanged' });
  });
});

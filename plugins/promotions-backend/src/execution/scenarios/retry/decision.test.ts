import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { ADA, aFreeze, aPolicy, RITA, until } from '@promotions/testkit/engine';
import {
  effect,
  RetryStage,
  retryStage,
  TestStage,
} from './__testUtils__/retryStage';

let running: RetryStage | undefined;
afterEach(() => running?.stop());

const promotion = { steps: [effect('a'), effect('b')] };
const APPROVAL = { gates: [{ name: 'release', approval: {} }] };

async function setUp(databases: TestDatabases, stage: Partial<TestStage> = {}) {
  const fixture = await retryStage(databases, { promotion, ...stage });
  running = fixture;
  const { engine, id, access, waitForEnd } = fixture;
  return {
    ...fixture,
    preview: (failed: Promotion) => engine.previewRetry(failed.id, ADA),
    release: async (version: string) =>
      waitForEnd(await fixture.promote(version)),
    /** Returns a function that lifts the freeze. */
    freeze() {
      const to = new Date(Date.now() + 3_600_000).toISOString();
      access.configured.freezes = [aFreeze('now', { windows: [{ to }] })];
      return () => {
        access.configured.freezes = [];
        return engine.reconcile(id);
      };
    },
  };
}

describeEachDatabase('the decision on a retry', databases => {
  it('creates one promotion for concurrent and later requests', async () => {
    const { engine, failAt, waitForEnd, ran, promotions, preview } =
      await setUp(databases);
    const failed = await failAt('b');
    const responses = await Promise.all(
      [ADA, RITA, ADA, RITA, ADA].map(actor =>
        engine.retryPromotion(failed.id, {}, actor),
      ),
    );
    const retry = await waitForEnd(responses[0].promotion!);
    responses.push(await engine.retryPromotion(failed.id, {}, ADA));
    expect(responses.map(each => each.promotion?.id)).toEqual(
      Array(6).fill(retry.id),
    );
    expect(responses.filter(each => each.outcome === 'created')).toHaveLength(
      1,
    );
    expect(await promotions()).toHaveLength(2);
    expect(ran).toEqual(['b']);
    expect(await preview(failed)).toEqual({ existing: retry.id });
  });

  it('starts again if the stage changed while it waited', async () => {
    const fixture = await setUp(databases);
    const { engine, id, broken, ran, waitForEnd } = fixture;
    const older = await fixture.freight('1.0.0');
    const failed = await fixture.failAt('b');
    const lift = fixture.freeze();
    const pending = await fixture.retry(failed, { request: true });
    expect(pending.retryStart?.continuesAt).toBeDefined();
    broken.add('b');
    const other = await engine.createPromotion(
      id,
      { stage: 'dev', freight: older, override: ['freeze/now'], reason: 'Go.' },
      ADA,
    );
    await waitForEnd(other.promotion!);
    broken.clear();
    ran.length = 0;
    await lift();
    const retry = await waitForEnd(pending);
    expect(retry.retryStart?.restartReason).toBe('StageChanged');
    expect(retry.steps.filter(step => step.reusedFrom)).toEqual([]);
    expect(ran).toEqual(['a', 'b']);
  });

  it('continues through a retry that was aborted before it started', async () => {
    const { failAt, retry, retryToEnd, freeze, engine, ran } =
      await setUp(databases);
    const failed = await failAt('b');
    const lift = freeze();
    const pending = await retry(failed, { request: true });
    await engine.abortPromotion(pending.id, ADA);
    await lift();
    expect((await retryToEnd(pending)).phase).toBe('Succeeded');
    expect(ran).toEqual(['b']);
  });

  it('keeps a rollback a rollback, unless a fix has arrived', async () => {
    const { failAt, release, retry, retryToEnd, broken } =
      await setUp(databases);
    await release('1.0.0');
    const bad = await release('2.0.0');
    const rollback = { from: bad.freight };
    const failed = await failAt('b', '1.0.0');
    broken.add('b');
    const second = await retryToEnd(failed);
    expect(second).toMatchObject({ phase: 'Failed', rollback });
    broken.clear();
    await release('3.0.0');
    await expect(retry(second)).rejects.toThrow('Superseded by 3.0.0');
  });
});

describeAnyDatabase('the decision on a retry', databases => {
  it('previews without creating anything', async () => {
    const { failAt, preview, promotions } = await setUp(databases);
    expect(await preview(await failAt('b'))).toMatchObject({
      decision: { verdict: 'Eligible' },
      start: { continuesAt: { id: 'b' } },
    });
    expect(await promotions()).toHaveLength(1);
  });

  it('refuses a promotion that succeeded or has not ended', async () => {
    const { release, retry, freeze, engine, id, freight } =
      await setUp(databases);
    await expect(retry(await release('1.0.0'))).rejects.toThrow('succeeded');
    freeze();
    const pending = await engine.createPromotion(
      id,
      { stage: 'dev', freight: await freight('2.0.0'), request: true },
      ADA,
    );
    await expect(retry(pending.promotion!)).rejects.toThrow('has not ended');
  });

  it('refuses a rejected version', async () => {
    const { failAt, retry, preview, engine, id } = await setUp(databases);
    const failed = await failAt('b');
    const [freight] = failed.freight;
    await engine.rejectFreight(id, { freight, reason: 'Broken.' }, RITA);
    await expect(retry(failed, { request: true })).rejects.toMatchObject({
      decision: { verdict: 'Blocked' },
    });
    expect(await preview(failed)).toEqual({
      decision: expect.objectContaining({ verdict: 'Blocked' }),
    });
  });

  it('waits for a freeze, and continues after it', async () => {
    const { failAt, retry, freeze, waitForEnd, ran } = await setUp(databases);
    const failed = await failAt('b');
    const lift = freeze();
    await expect(retry(failed)).rejects.toMatchObject({
      decision: { verdict: 'Waiting' },
    });
    const pending = await retry(failed, { request: true });
    expect(pending.phase).toBe('Pending');
    await lift();
    expect((await waitForEnd(pending)).phase).toBe('Succeeded');
    expect(ran).toEqual(['b']);
  });

  it('can override a freeze, with its own reason', async () => {
    const { failAt, retry, freeze } = await setUp(databases);
    const failed = await failAt('b');
    freeze();
    const override = ['freeze/now'];
    const started = await retry(failed, { override, reason: 'Outage.' });
    expect(started.startedAt).toBeDefined();
  });

  it('needs a new approval only if the plan changed', async () => {
    const fixture = await setUp(databases, APPROVAL);
    const { engine, id, broken, preview } = fixture;
    const target = { stage: 'dev', freight: await fixture.freight('2.0.0') };
    await engine.approve(
      id,
      { ...target, gate: 'release', decision: 'approve' },
      RITA,
    );
    broken.add('b');
    const created = await engine.createPromotion(id, target, ADA);
    const failed = await fixture.waitForEnd(created.promotion!);
    expect((await preview(failed)).decision?.verdict).toBe('Eligible');
    // The approver would now be approving their own request.
    await expect(engine.retryPromotion(failed.id, {}, RITA)).rejects.toThrow();
    await fixture.edit({ ...APPROVAL, promotion: { steps: [effect('c')] } });
    await expect(fixture.retry(failed)).rejects.toMatchObject({
      decision: { verdict: 'Waiting' },
    });
  });

  it('never replaces a newer version', async () => {
    const { failAt, release, retry, preview } = await setUp(databases);
    const failed = await failAt('b');
    await release('3.0.0');
    const conflict = 'Superseded by 3.0.0 in dev.';
    await expect(retry(failed)).rejects.toThrow(conflict);
    expect(await preview(failed)).toEqual({ conflict });
  });

  it('refuses a version that was promoted since', async () => {
    const { failAt, release, retry } = await setUp(databases);
    const failed = await failAt('b');
    await release('2.0.0');
    await expect(retry(failed)).rejects.toThrow('has been promoted to dev');
  });

  it('does not pause the automation whose promotion it retries', async () => {
    const fixture = await setUp(databases);
    const { access, broken, promotions } = fixture;
    access.configured.policies = [aPolicy('ours', { autoPromotion: true })];
    broken.add('b');
    await fixture.freight('2.0.0');
    const failed = await until(async () =>
      (await promotions()).find(({ phase }) => phase === 'Failed'),
    );
    broken.clear();
    expect(await fixture.retryToEnd(failed)).toMatchObject({
      phase: 'Succeeded',
      trigger: 'person',
      requestedBy: ADA.ref,
    });
    expect((await fixture.snapshot()).holds).toEqual([]);
  });
});

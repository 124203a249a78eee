import { until } from '@promotions/testkit/engine';
import { Scenario, withScenario } from './__testUtils__/Scenario';

const ALWAYS = [
  { from: '1970-01-01T00:00:00.000Z', to: '2099-01-01T00:00:00Z' },
];
const FREEZE = { name: 'stop', reason: 'Incident', windows: ALWAYS };
/** Only a change of the rules can wake the step. */
const NO_POLLING = { git: { pullRequests: { interval: '1h' } } };

const untilFinding = (scenario: Scenario, kind: string) =>
  until(async () => (await scenario.stage()).findings?.[0].kind === kind);

const untilBlocked = (scenario: Scenario) =>
  until(async () => (await scenario.condition())?.reason === 'Blocked');

/** Starts a promotion whose step would merge, but for the branch rules. */
async function startMerging(scenario: Scenario) {
  await scenario.open(scenario.strategy(', merge: true'), NO_POLLING);
  scenario.repo.mergeableState = 'blocked';
  const id = await scenario.promote('2.0.0');
  await until(
    async () =>
      (await scenario.condition())?.source === 'promotion:git-merge-pr',
  );
  return id;
}

const effectsOf = ({
  effects = [],
}: {
  effects?: Array<{ kind: string; versions: string[] }>;
}) => effects.map(({ kind, versions }) => `${kind} ${versions}`).sort();

it.concurrent(
  'does not merge during a freeze until it is overridden, and logs the override',
  withScenario(async scenario => {
    const id = await startMerging(scenario);
    const { client, repo } = scenario;
    const draft = { fields: { windows: ALWAYS } };
    expect(effectsOf(await client.previewFreeze({ draft }))).toEqual([
      'blockMerge 2.0.0',
    ]);
    repo.hasDrafts = false;
    await client.createFreeze(FREEZE);
    await untilBlocked(scenario);
    expect(repo.pulls[0]).toMatchObject({
      draft: false,
      body: expect.stringContaining('**Do not merge.** Frozen until'),
    });

    repo.mergeableState = 'clean';
    const { promotion } = await scenario.stage();
    await client.overrideGates('podinfo', {
      stage: 'dev',
      freight: promotion!.freight[0],
      gates: ['freeze/stop'],
      reason: 'The fix',
      promotionId: id,
      expiresAt: '2099-01-01T00:00:00Z',
    });
    expect((await scenario.ended(id)).phase).toBe('Succeeded');
    expect(repo.pulls[0].body).not.toContain('Do not merge');
    const [entry] = (await client.listChangeLog({ category: 'writes' })).items;
    expect(entry.overrides).toEqual([
      { gate: 'freeze/stop', by: 'user:default/ada', reason: 'The fix' },
    ]);
    expect(entry.blockedMerges).toBeUndefined();
  }),
);

it.concurrent(
  'does what the preview of the end of a freeze says',
  withScenario(async scenario => {
    const old = await startMerging(scenario);
    const { client, repo } = scenario;
    const { id } = await client.createFreeze(FREEZE);
    await untilBlocked(scenario);
    expect(repo.pulls[0].draft).toBe(true);
    expect(effectsOf(await client.previewFreezeEnd(id))).toEqual([
      'allowMerge 2.0.0',
    ]);

    const { id: freight } = await scenario.freight('3.0.0');
    const { promotion } = await client.createPromotion('podinfo', {
      stage: 'dev',
      freight,
      request: true,
    });
    expect(effectsOf(await client.previewFreezeEnd(id))).toEqual([
      'promote 3.0.0',
      'supersede 2.0.0',
    ]);
    repo.mergeableState = 'clean';
    await client.deleteFreeze(id);
    expect((await scenario.ended(old)).message).toContain('Superseded');
    expect((await scenario.ended(promotion!.id)).phase).toBe('Succeeded');
    expect(repo.pulls.map(it => Boolean(it.merged))).toEqual([false, true]);
  }),
);

it.concurrent(
  'follows a window that closes and opens, and pauses the timeout',
  withScenario(async scenario => {
    await scenario.open(scenario.strategy(), NO_POLLING);
    const id = await scenario.promote('2.0.0');
    await untilFinding(scenario, 'waitingForMerge');
    const [from, to] = [1_000, 5_000].map(ms =>
      new Date(Date.now() + ms).toISOString(),
    );
    await scenario.client.createPolicy({
      name: 'hours',
      gates: [{ name: 'quiet', window: { deny: [{ from, to }] } }],
    });
    await untilBlocked(scenario);
    const { findings = [] } = await scenario.stage();
    expect(findings.filter(it => it.tone === 'waiting')).toMatchObject([
      {
        kind: 'mergeBlocked',
        needs: 'nobody',
        summary: expect.stringContaining('The window is closed'),
      },
    ]);
    await untilFinding(scenario, 'waitingForMerge');
    expect(scenario.repo.pulls[0].draft).toBe(false);
    const { steps } = await scenario.client.getPromotion(id);
    expect(steps.at(-1)?.windowWaitMs).toBeGreaterThan(0);
  }),
);

it.concurrent.each([
  ['git-wait-for-pr', ''],
  ['git-merge-pr', ', merge: true'],
])('reports a conflict during a freeze, in %s', (_, strategy) =>
  withScenario(async scenario => {
    await scenario.open(scenario.strategy(strategy), {
      git: { pullRequests: { interval: '1s' } },
    });
    const { client, repo } = scenario;
    repo.mergeableState = 'blocked';
    await scenario.promote('2.0.0');
    await untilFinding(scenario, 'waitingForMerge');
    await client.createFreeze(FREEZE);
    await untilBlocked(scenario);
    await repo.commit({ 'dev/values.yaml': 'tag: 1.0.1\n' });

    await untilFinding(scenario, 'mergeConflict');
    const { findings = [] } = await scenario.stage();
    expect(findings.map(it => it.kind)).toContain('mergeBlocked');
    expect(repo.pulls[0].draft).toBe(true);
  })(),
);

it.concurrent(
  'leaves the merge queue even if the draft is refused, and joins it again',
  withScenario(async scenario => {
    await scenario.open(scenario.strategy(', merge: true'), NO_POLLING);
    const { client, repo } = scenario;
    Object.assign(repo, { mergeQueue: true, hasDrafts: false });
    const isQueued = () => repo.pulls.some(it => repo.isQueued(it));
    await scenario.promote('2.0.0');
    await until(async () => (await scenario.condition())?.reason === 'Queued');
    const { id } = await client.createFreeze(FREEZE);
    await untilBlocked(scenario);
    expect(isQueued()).toBe(false);

    await client.deleteFreeze(id);
    await until(isQueued);
  }),
);

it.concurrent(
  'never blocks a rollback that has started',
  withScenario(async scenario => {
    await scenario.open(scenario.strategy(', merge: true'));
    const { client, repo } = scenario;
    await scenario.ended(await scenario.promote('2.0.0'));
    await scenario.ended(await scenario.promote('3.0.0'));
    repo.mergeableState = 'blocked';
    const { promotion } = await client.createPromotion('podinfo', {
      stage: 'dev',
      freight: '2.0.0',
      rollback: true,
    });
    await untilFinding(scenario, 'waitingForMerge');
    await client.createFreeze(FREEZE);
    repo.mergeableState = 'clean';
    expect((await scenario.ended(promotion!.id)).phase).toBe('Succeeded');
    expect(repo.pulls).toHaveLength(3);
    expect(await repo.file('dev/values.yaml')).toContain('tag: 2.0.0');
  }),
);

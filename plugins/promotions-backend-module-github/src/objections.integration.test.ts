import { until } from '@promotions/testkit/engine';
import { Scenario, withScenario } from './__testUtils__/Scenario';

// Concurrent tests share the CPU.
jest.setTimeout(120_000);

const REASON = 'Another stage rolled the version back after this request.';

/** Opens the pull requests of 2.0.0 for prod, which runs 1.0.0. */
async function propose(
  s: Scenario,
  targets: string[],
  config = {},
  required = 'all',
) {
  const promotion = s
    .strategy(', forEachTarget: true')
    .replace('dev/values.yaml', "'${{ target.name }}/values.yaml'");
  await s.open(
    `{ steps: [{ uses: compose-output, with: { done: true } }] }
    - name: prod
      targets: [${targets.map(name => `{ name: ${name} }`)}]
      requiredTargets: ${required}
      promotion: ${promotion}`,
    config,
  );
  const toProd = async (version: string) => {
    const { pipelineId, freight } = await s.ended(await s.promote(version));
    const request = { stage: 'prod', freight: freight[0] };
    return (await s.client.createPromotion(pipelineId, request)).promotion!;
  };
  // Git has this version already, so it needs no pull request.
  const { freight } = await s.ended((await toProd('1.0.0')).id);
  const { id } = await toProd('2.0.0');
  await until(async () => {
    const { conditions } = await s.stage(1);
    const open = conditions.filter(it => it.reason === 'Open');
    return open.length === targets.length;
  });
  return { id, good: freight[0] };
}

const states = (s: Scenario) =>
  s.repo.pulls.map(({ state, merged }) => (merged ? 'merged' : state));

describe('a version that is rolled back while its pull requests are open', () => {
  it.concurrent(
    'has its pull request closed with the reason, and the reviewer of a retry is warned',
    withScenario(async s => {
      const { id, good } = await propose(s, ['eu']);
      await s.request(good);

      const { phase, desiredState } = await s.ended(id);
      expect([phase, desiredState]).toEqual(['Aborted', undefined]);
      expect(s.repo.pulls).toMatchObject([
        {
          state: 'closed',
          comments: [{ body: expect.stringContaining(REASON) }],
        },
      ]);
      expect(await s.repo.file('eu/values.yaml')).toContain('tag: 1.0.0');

      await s.client.retryPromotion(id, {});

      const { summary } = await until(
        async () =>
          (await s.stage(1)).findings?.find(
            it => it.kind === 'waitingForMerge',
          ) ?? false,
      );
      expect(summary).toContain('2.0.0 was rolled back in another stage.');
      expect(s.repo.pulls[1].body).toContain(
        '**Warning:** Rolled back in a stage.',
      );
    }),
  );

  it.concurrent(
    'is partly deployed if one of two was merged',
    withScenario(async s => {
      const { id, good } = await propose(s, ['eu', 'us']);
      await s.repo.merge(1);
      await until(async () =>
        (await s.stage(1)).conditions.some(it => it.reason === 'Merged'),
      );
      await s.request(good);
      await s.ended(id);

      expect(states(s)).toEqual(['merged', 'closed']);
      expect((await s.stage(1)).findings).toContainEqual(
        expect.objectContaining({
          kind: 'abortedPartway',
          needs: 'owners',
          actions: [
            expect.objectContaining({ kind: 'rollBack', freight: [good] }),
          ],
        }),
      );
    }),
  );

  it.concurrent(
    'advises closing one that has outlived its promotion',
    withScenario(async s => {
      const { id, good } = await propose(s, ['eu', 'us'], {}, 'any');
      await s.repo.merge(1);
      await s.ended(id);
      await s.ended(await s.request(good));

      const { findings = [] } = await s.stage(1);
      expect(findings[0]).toMatchObject({
        kind: 'mergeUnwanted',
        needs: 'owners',
        cause: { message: REASON },
      });
      const actions = findings.flatMap(it => it.actions);
      expect(actions[0].text).toBe(
        `Close ${s.repo.pullUrl(2)} without merging it.`,
      );
      expect(actions.map(it => it.kind)).not.toContain('merge');
    }),
  );

  it.concurrent(
    'is reported if the merge wins the race',
    withScenario(async s => {
      const slow = { git: { pullRequests: { interval: '1h' } } };
      const { id, good } = await propose(s, ['eu'], slow);
      await s.repo.merge(1);
      await s.request(good);
      await s.ended(id);

      expect(states(s)).toEqual(['merged']);
      const finding = await until(async () =>
        (await s.stage(1)).findings?.find(it => it.kind === 'notStopped'),
      );
      expect(finding).toMatchObject({
        needs: 'owners',
        cause: { message: REASON },
        actions: [{ kind: 'rollBack', freight: [good] }],
      });
    }),
  );
});

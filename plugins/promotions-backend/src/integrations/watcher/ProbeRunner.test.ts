import { mockServices } from '@backstage/backend-test-utils';
import {
  ConditionWatch,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import { EXTERNAL_CHECK_TYPES } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ConditionReport,
  ConditionSource,
  Outbound,
} from '@promotions/backstage-plugin-promotions-node';
import { WatchHandle } from '@promotions/backstage-plugin-promotions-node/internal';
import { describeSqlite, TestDatabases } from '@promotions/testkit/databases';
import { createTestEngine, noSecrets } from '@promotions/testkit/engine';
import {
  pipeline,
  stage,
  target,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { z } from 'zod';
import { ProbeBatches } from '../probes/ProbeBatches';
import { ProbeInputs } from '../probes/ProbeInputs';
import { ProbeContext } from '../probes/probes';
import { ProbeRunner } from './ProbeRunner';
import { Probe } from '../probes/Probe';

const WATCH: ConditionWatch = {
  type: 'Healthy',
  uses: 'watched',
  config: {},
  every: 300_000,
  timeout: 60_000,
  ttl: 3_600_000,
};

/** A probe that has seen the same result twice. Its lease is always granted. */
async function probeTwice(
  databases: TestDatabases,
  {
    isLive = true,
    type = WATCH.type,
    generated,
  }: { isLive?: boolean; type?: string } & Pick<Pipeline, 'generated'> = {},
) {
  const watch = { ...WATCH, type };
  const { id, store, access } = await createTestEngine(databases, {
    pipeline: pipeline({
      generated,
      stages: [{ ...stage('dev'), conditions: [watch] }],
    }),
  });
  const cluster: { report: ConditionReport } = { report: { status: 'True' } };
  const source: ConditionSource = {
    uses: 'watched',
    description: 'Returns the report that the test has set.',
    schema: z.unknown(),
    async probe(context) {
      (context.watch as WatchHandle).onRead?.(isLive);
      return cluster.report;
    },
  };
  const inputs = new ProbeInputs(store);
  const context: ProbeContext = {
    access,
    logger: mockServices.logger.mock(),
    outboundFor: () => ({}) as Outbound,
    secretsFor: noSecrets,
    source: () => source,
    withConcurrencyLimit: work => work(),
    extend: async found => (await store.extendConditions([found]))[0],
    batches: new ProbeBatches(access),
    forgetInput: () => inputs.forget(id),
  };
  const poll = jest.fn(async (_poll, work) => {
    const [{ watchRevision }] = await store.readWatchRevisions([id]);
    return work({ failures: 0, watchRevision });
  });
  const probeStage = jest.fn();
  const runner = new ProbeRunner(context, {
    inputs,
    coordinator: { poll },
    kick: () => {},
    probeStage,
  });
  const probe: Probe = {
    pipelineId: id,
    stage: 'dev',
    watch,
    askedBy: 'probe',
  };
  const run = () => runner.run('key', probe);
  await run();
  await run();
  poll.mockClear();
  return { id, store, cluster, runner, run, poll, probeStage };
}

describeSqlite('a probe whose result has not changed', databases => {
  it('needs neither a lease nor a write while its watch is live', async () => {
    const { store, run, poll, probeStage } = await probeTwice(databases);
    const extend = jest.spyOn(store, 'extendConditions');

    await run();

    [poll, extend, probeStage].forEach(it => expect(it).not.toHaveBeenCalled());
  });

  it.each([
    [5, 'a user has declared it', {}],
    [10, 'an external stage implies it', { type: EXTERNAL_CHECK_TYPES.argocd }],
    [10, 'it is generated', { generated: { notify: false } }],
  ])('is renewed after %d minutes if %s', async (minutes, _title, options) => {
    const { run } = await probeTwice(databases, options);
    expect((await run())!.nextInMs / 60_000).toBeCloseTo(minutes, 0);
  });

  it('keeps its lease without a live watch', async () => {
    const { run, poll } = await probeTwice(databases, { isLive: false });
    await run();
    expect(poll).toHaveBeenCalledTimes(1);
  });

  it('has its stage probed when the result changes', async () => {
    const { id, cluster, run, probeStage } = await probeTwice(databases);
    cluster.report = { status: 'False' };
    await run();
    expect(probeStage).toHaveBeenCalledWith(id, 'dev');
  });

  it('has its stage probed after a write of another replica', async () => {
    const { id, store, runner, probeStage } = await probeTwice(databases);
    await runner.checkRevisions();
    expect(probeStage).not.toHaveBeenCalled();

    const { revision } = (await store.readSnapshot(id))!;
    const changes = { targets: [target({ stage: 'dev' })] };
    await writeChanges(store, id, revision, changes, new Date());
    await runner.checkRevisions();

    expect(probeStage).toHaveBeenCalledWith(id, 'dev');
  });
});

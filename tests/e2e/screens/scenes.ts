/* Data that screens need. Each scene works in a fresh or a used demo. */
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { createLargePipeline } from '../largePipeline';
import { Demo, until } from '../Demo';
import { callOrThrow, TestPipeline, stageAfter } from '../TestPipeline';

/**
 * Returns a factory of screen paths. The scene is set up once, when the first
 * path is resolved.
 */
export function scene<T>(setUp: (demo: Demo) => Promise<T>) {
  let data: Promise<T> | undefined;
  return (path: string | ((made: T) => string)) => async (demo: Demo) => {
    data ??= setUp(demo);
    const result = await data;
    return typeof path === 'string' ? path : path(result);
  };
}

/** Releases a version, and waits until the stage has verified it. */
async function releaseTo(demo: Demo, component: string, stage: string) {
  const verifiedAfter = (id?: string) =>
    until(
      `${component} is verified in ${stage}`,
      async () => {
        const {
          freight: [newest],
        }: Board = await demo.board(component);
        return newest.id !== id && newest.status.verifiedIn[stage] && newest.id;
      },
      120_000,
    );
  const before = await until(`a version of ${component}`, async () => {
    const { freight }: Board = await demo.board(component);
    return freight[0]?.id;
  });
  await demo.release(component);
  return verifiedAfter(before);
}

/** podinfo is ready for staging; billing awaits approvals and is frozen. */
export const everyday = scene(async demo => {
  const [freight] = await Promise.all([
    releaseTo(demo, 'billing', 'staging'),
    releaseTo(demo, 'podinfo', 'dev'),
  ]);
  const { id } = await demo.pipeline('billing');
  const { promotion } = await callOrThrow<{ promotion: { id: string } }>(
    demo,
    'ada',
    `/pipelines/${id}/promotions`,
    {
      body: {
        stage: 'prod',
        freight,
        request: true,
        reason: 'The new invoices.',
      },
    },
  );
  await callOrThrow(demo, 'sam', '/freezes', {
    body: {
      name: 'audit',
      reason: 'The auditors are reading the books.',
      stages: ['prod'],
      entities: { 'metadata.name': 'billing' },
      windows: [{ from: new Date().toISOString() }],
    },
  });
  const { current } = await demo.stage('billing', 'staging');
  return { waiting: promotion.id, succeeded: String(current[0].promotionId) };
});

/**
 * A pipeline with a stage in each release state. All names end with `suffix`.
 */
async function createAllStates(demo: Demo, suffix: string) {
  const [component, dev, load, canary, prod, partners, banks] = [
    'delivery',
    'dev',
    'load',
    'canary',
    'prod',
    'partners',
    'banks',
  ].map(name => name + suffix);
  const wait = { id: 'warm-up', uses: 'wait', with: { duration: '1h' } };
  // Uses the smoke tests of ledger, whose own pipeline runs none.
  const smoke = {
    id: 'smoke',
    name: `Smoke test${suffix}`,
    uses: 'http',
    with: {
      url: `${demo.clusterUrl}/smoke/ledger/dev`,
      failureExpression: 'response.body.failed',
      successExpression: 'response.body.passed',
      every: '1s',
    },
  };
  const gates = [
    {
      name: `release${suffix}`,
      approval: { from: ['group:default/release-managers'] },
    },
  ];
  const pipeline = await TestPipeline.create(demo, component, [
    stageAfter([], dev),
    stageAfter([dev], load, { promotion: { steps: [wait] } }),
    stageAfter([dev], canary, {
      verification: { timeout: '2h', tasks: [wait] },
    }),
    stageAfter([dev], prod, { verification: { tasks: [smoke] } }),
    stageAfter([prod], partners, { gates }),
    stageAfter([prod], banks, { gates }),
  ]);
  const good = await pipeline.addVersion(`1.0.0${suffix}`);
  await pipeline.ship(good, dev);
  // Smoke tests fail until something is deployed, as in a freshly started demo.
  await until('ledger runs in dev', async () => {
    const { freight }: Board = await demo.board('ledger');
    return freight.some(({ status }) => status.verifiedIn.dev);
  });
  await demo.setSmokeTests('ledger', 'dev', true);
  await pipeline.ship(good, prod);
  await demo.setSmokeTests('ledger', 'dev', false);
  await pipeline.promote(good, partners);
  const bad = await pipeline.addVersion(`1.1.0${suffix}`);
  await pipeline.ship(bad, dev);
  return {
    component,
    prod,
    bad,
    running: await pipeline.promote(bad, load),
    verifying: await pipeline.ship(bad, canary, 'Progressing'),
    failed: await pipeline.ship(bad, prod, 'Failed'),
  };
}

export const allStates = scene(demo => createAllStates(demo, ''));

export const longNames = scene(demo =>
  createAllStates(
    demo,
    '-southeastasiaregulatedcustomersdisasterrecovery-blue',
  ),
);

/** A row of stages wider than any window, without versions. */
export const unused = scene(demo =>
  TestPipeline.create(
    demo,
    'rings',
    Array.from({ length: 9 }, (_, n) =>
      stageAfter(n > 0 ? [`ring-${n - 1}`] : [], `ring-${n}`),
    ),
  ),
);

export const manyStages = scene(demo =>
  createLargePipeline(demo, 'regions', { stages: 50, versions: 2 }),
);

export const manyVersions = scene(demo =>
  createLargePipeline(demo, 'storefront', { stages: 50, versions: 5000 }),
);

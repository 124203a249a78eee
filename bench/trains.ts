/*
 * Times a train of 50 members on PostgreSQL, beside a single promotion. The backend runs
 * in this process, with a simulated catalog and steps that deploy nothing.
 *
 *   yarn bench trains [members]
 */
import { Train } from '@promotions/backstage-plugin-promotions-common';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  startBackend,
} from '@promotions/testkit/backend';
import { coreServices } from '@backstage/backend-plugin-api';
import { until } from '@promotions/testkit/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringify } from 'yaml';
import { postgres } from './engine/databases';
import { median } from './git/median';
import { line, ms, ratio } from './lib/measure';
import { run } from './lib/run';

const MEMBERS = Number(process.argv[2] ?? 50);
const WAVES = 5;
const IDLE_SECONDS = 20;
const NAMES = Array.from({ length: MEMBERS }, (_, index) => `app-${index}`);
const REQUEST = { system: 'shop', environment: 'prod' };

function documentOf(name: string): string {
  const approval = { from: ['user:default/rita'] };
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      origins: [{ name: 'app' }],
      promotion: { steps: [{ uses: 'compose-output', with: {} }] },
      stages: [
        { name: 'staging' },
        { name: 'prod', gates: [{ name: 'review', approval }] },
      ],
    },
  });
}

function entityOf(name: string, index: number) {
  const dependency = NAMES[index - MEMBERS / WAVES];
  return {
    ...pipelineComponent(name, documentUrlOf(name)),
    relations: [
      { type: 'partOf', targetRef: 'system:default/shop' },
      ...(dependency
        ? [{ type: 'dependsOn', targetRef: `component:default/${dependency}` }]
        : []),
    ],
  };
}

async function time<T>(work: () => Promise<T>): Promise<[number, T]> {
  const start = performance.now();
  const result = await work();
  return [performance.now() - start, result];
}

async function medianTime(work: () => Promise<unknown>): Promise<number> {
  const times = [];
  for (let round = 0; round < 5; round++) {
    times.push((await time(work))[0]);
  }
  return median(times);
}

run(async () => {
  const database = await postgres();
  const knex = database.connect();
  const documents = Object.fromEntries(
    NAMES.map(name => [name, documentOf(name)]),
  );
  const backend = await startBackend({
    features: [
      provideService(coreServices.urlReader, documentReader(documents)),
    ],
    entities: [
      ...NAMES.map(entityOf),
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'User',
        metadata: { name: 'rita', namespace: 'default' },
      },
    ],
    // Without the notifications plugin, each notification would be retried.
    config: { promotions: { notifications: { enabled: false } } },
    database: { getClient: async () => knex },
  });
  const { client } = backend;
  const freight = '1.0.0';
  for (const name of NAMES) {
    await client.createFreight(name, {
      artifacts: [{ kind: 'generic', name: 'app', version: freight }],
    });
    await client.createPromotion(name, { stage: 'staging', freight });
  }
  await until(async () =>
    (await client.previewTrain(REQUEST)).rows.every(
      it => it.status === 'member',
    ),
  );

  const single = await medianTime(() =>
    client.createPromotion(NAMES[0], {
      stage: 'prod',
      freight,
      request: true,
      dryRun: true,
    }),
  );
  const print = (name: string, duration: number) =>
    line(name, ms(duration), ratio(duration, single));
  line(`${MEMBERS} members`, 'time', 'of one dry run');
  print('the preview', await medianTime(() => client.previewTrain(REQUEST)));

  let statements = 0;
  knex.on('query', () => statements++);
  const countIdle = async () => {
    await sleep(5000);
    statements = 0;
    await sleep(IDLE_SECONDS * 1000);
    return statements;
  };
  const requests = [];
  for (const name of NAMES) {
    requests.push(
      await client.createPromotion(name, {
        stage: 'prod',
        freight,
        request: true,
      }),
    );
  }
  const without = await countIdle();
  for (const { promotion } of requests) {
    await client.abortPromotion(promotion!.id);
  }
  const [created, { id }] = await time(() => client.createTrain(REQUEST));
  print('the request', created);
  const waiting = await countIdle();

  const rita = backend.as('rita');
  print('its page', await medianTime(() => rita.getTrain(id)));
  const members = (await rita.getTrain(id)).members.map(it => ({
    id: it.id,
    promotionId: it.promotionId!,
    plan: it.plan!,
  }));
  print(
    'the approval',
    (await time(() => rita.approveTrain(id, { members })))[0],
  );
  // Polling the train itself would load the backend.
  await until(
    async () => !(await knex('trains').where({ is_open: true }).first()),
  );
  print(
    'from a wave to the next, at most',
    Math.max(...(await listGaps(await client.getTrain(id)))),
  );
  line(
    `statements in ${IDLE_SECONDS} s: train, single requests`,
    `${waiting}`,
    `${without}`,
  );
  await backend.stop();
  await knex.destroy();
  await database.remove();

  /** Lists the times from the last verification of each wave to the first start of the next. */
  async function listGaps(train: Train): Promise<number[]> {
    const times = await Promise.all(
      train.members.map(async ({ wave, pipeline, promotionId }) => {
        const { items } = await client.listRuns(pipeline.id, {
          stage: 'prod',
          limit: 1,
        });
        const { startedAt } = await client.getPromotion(promotionId!);
        return {
          wave,
          start: Date.parse(startedAt!),
          end: Date.parse(items[0].finishedAt!),
        };
      }),
    );
    const waves = [...Map.groupBy(times, it => it.wave).values()];
    return waves
      .slice(1)
      .map(
        (wave, index) =>
          Math.min(...wave.map(it => it.start)) -
          Math.max(...waves[index].map(it => it.end)),
      );
  }
});

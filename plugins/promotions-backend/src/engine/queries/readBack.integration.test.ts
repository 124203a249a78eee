import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import * as fc from 'fast-check';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  createTestEngine,
  linearPipeline,
  TestEngine,
} from '@promotions/testkit/engine';

/** dev → staging → choice → prod, where `choice` is a control-flow stage. */
function withChoice(targets: string[] = []): Pipeline {
  const pipeline = linearPipeline();
  const [dev, staging, prod] = pipeline.stages;
  const choice = {
    ...staging,
    name: 'choice',
    targets: targets.map(name => ({ name, labels: {} })),
    freight: [
      {
        ...staging.freight[0],
        sources: { ...staging.freight[0].sources, stages: ['staging'] },
      },
    ],
    promotion: { ...staging.promotion, steps: [] },
  };
  prod.freight[0].sources.stages = ['choice'];
  return { ...pipeline, stages: [dev, staging, choice, prod] };
}

const STAGES = ['dev', 'staging', 'choice', 'prod'];
const stage = fc.constantFrom(...STAGES);
const version = fc.constantFrom('1.0.0', '2.0.0', '3.0.0');

type Action = (setup: TestEngine, count: number) => Promise<unknown>;

const freightOf = async ({ store, id }: TestEngine, name: string) =>
  (await store.readSnapshot(id))!.freight.find(({ artifacts: [artifact] }) =>
    JSON.stringify(artifact).includes(name),
  )?.id ?? 'none';

/** Random actions of users, workers and clusters. Some are refused. */
const actions = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .tuple(stage, version, fc.constantFrom('Succeeded', 'Failed', 'Started'))
      .map(([to, v, phase]): [string, Action] => [
        `${v} goes to ${to}, ${phase}`,
        async (setup, count) => {
          const freight = await freightOf(setup, v);
          await setup.engine.createPromotion(
            setup.id,
            { stage: to, freight },
            ADA,
          );
          await setup.finish(to);
          await setup.event(`c${count}`, to, v, phase as 'Succeeded');
        },
      ]),
  },
  version.map(
    v => [`freight ${v}`, setup => setup.freight(v)] as [string, Action],
  ),
  fc
    .tuple(stage, version)
    .map(([to, v]): [string, Action] => [
      `promote ${v} to ${to}`,
      async setup =>
        setup.engine.createPromotion(
          setup.id,
          { stage: to, freight: await freightOf(setup, v) },
          ADA,
        ),
    ]),
  fc
    .tuple(stage, fc.constantFrom('Succeeded' as const, 'Failed' as const))
    .map(([to, phase]): [string, Action] => [
      `${phase} in ${to}`,
      setup => setup.finish(to, phase),
    ]),
  fc
    .tuple(stage, version, fc.constantFrom('Succeeded', 'Failed', 'Started'))
    .map(([to, v, phase]): [string, Action] => [
      `${to} reports ${v} ${phase}`,
      (setup, count) => setup.event(`e${count}`, to, v, phase as 'Succeeded'),
    ]),
  fc.tuple(stage, fc.boolean()).map(([to, on]): [string, Action] => [
    `${on ? 'hold' : 'resume'} ${to}`,
    async ({ engine, id }) => {
      const request = { stage: to, origin: 'app' };
      await (on
        ? engine.setHold(id, request, ADA)
        : engine.liftHold(id, request, ADA));
    },
  ]),
  fc.boolean().map((has): [string, Action] => [
    `choice has ${has ? 'a target' : 'none'}`,
    async ({ store, id, clock }) => {
      const document = goodDocument({ pipeline: withChoice(has ? ['x'] : []) });
      await store.savePipelineDocument(document, clock.now);
      expect((await store.getPipeline(id))?.id).toBe(id);
    },
  ]),
  fc
    .integer({ min: 1, max: 600 })
    .map((seconds): [string, Action] => [
      `${seconds} s`,
      async setup => setup.advanceSeconds(seconds),
    ]),
);

type Comparable = Pick<
  PipelineSnapshot,
  | 'freight'
  | 'current'
  | 'runs'
  | 'targets'
  | 'conditions'
  | 'holds'
  | 'promotions'
  | 'events'
  | 'locks'
>;

/** Sorts the snapshot, and omits what a pass does not plan. */
function normalize(snapshot: Comparable) {
  const inOrder = (items: object[]) =>
    items
      .map(item => stringifySorted(item))
      .sort()
      .map(text => JSON.parse(text));
  return {
    freight: inOrder(snapshot.freight),
    current: inOrder(snapshot.current),
    runs: inOrder(snapshot.runs),
    targets: inOrder(snapshot.targets),
    conditions: inOrder(snapshot.conditions),
    holds: inOrder(snapshot.holds),
    promotions: inOrder(snapshot.promotions),
    events: inOrder(snapshot.events),
    locks: inOrder(snapshot.locks),
  };
}

/** Serializes to JSON with sorted keys. */
function stringifySorted(value: unknown): string {
  return JSON.stringify(value, (_key, part) =>
    part && typeof part === 'object' && !Array.isArray(part)
      ? Object.fromEntries(
          Object.entries(part).sort(([item], [other]) =>
            item < other ? -1 : 1,
          ),
        )
      : part,
  );
}

describeEachDatabase('the planned snapshot', databases => {
  it('equals the snapshot that is read back', async () => {
    await fc.assert(
      fc.property(
        fc.array(actions, { minLength: 10, maxLength: 40 }),
        async history => {
          const setup = await createTestEngine(databases, {
            pipeline: withChoice(),
            automatic: ['dev', 'staging'],
          });
          const done: string[] = [];
          const all: Array<PipelineSnapshot | undefined> = [];
          setup.access.written = (_id, { snapshot }) => all.push(snapshot);
          for (const [count, [name, action]] of history.entries()) {
            setup.advanceSeconds(1);
            all.length = 0;
            await action(setup, count).then(
              () => done.push(name),
              () => {},
            );
            const read = (await setup.store.readSnapshot(setup.id))!;
            // Work left to the next pass was not planned.
            const planned = all.at(-1) ?? read;
            // Only the newest ended runs and promotions are read.
            const isRead = ({ id }: { id: string }) =>
              [...read.runs, ...read.promotions].some(item => item.id === id);
            expect({ done, ...normalize(read) }).toEqual({
              done,
              ...normalize({
                ...planned,
                runs: planned.runs.filter(isRead),
                promotions: planned.promotions.filter(isRead),
              }),
            });
          }
        },
      ),
      { seed: 7, numRuns: 30 },
    );
  }, 120_000);
});

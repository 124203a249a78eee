import { mockServices } from '@backstage/backend-test-utils';
import { TimelineEntry } from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import {
  at,
  goodDocument,
  storeWithPipeline,
} from '@promotions/testkit/fixtures';
import { Store } from '../../database/Store';
import { Effects, OutboxLimits, OutboxSender } from './OutboxSender';

const LIMITS: OutboxLimits = {
  batch: 100,
  concurrency: 4,
  leaseMs: 60_000,
  pollMs: 20,
  timeoutMs: 1_000,
  giveUpAfterMs: Infinity,
};

function entry(kind: string) {
  return { at: at(0), kind, actor: 'user:default/ada', message: `${kind}.` };
}

/** Effects that record their calls. */
class Recorder implements Effects {
  readonly done: string[] = [];
  readonly failing = new Set<string>();
  readonly failed = new Set<string>();

  async signal(pipelineId: string) {
    this.#do(`signal ${pipelineId}`);
  }

  async publish(_: string, { kind }: TimelineEntry) {
    this.#do(`publish ${kind}`);
  }

  concernsPeople({ kind }: TimelineEntry) {
    return kind.startsWith('people');
  }

  async notify(_: string, { kind }: TimelineEntry) {
    this.#do(`notify ${kind}`);
  }

  #do(call: string) {
    if (this.failing.has(call)) {
      this.failed.add(call);
      throw new Error(`${call} fails.`);
    }
    this.done.push(call);
  }
}

const open: OutboxSender[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map(each => each.stop()));
});

function sender(
  store: ConstructorParameters<typeof OutboxSender>[0]['store'],
  effects: Effects,
  limits: Partial<OutboxLimits> = {},
  now = () => new Date(),
) {
  const created = new OutboxSender({
    store,
    effects,
    worker: 'w',
    now,
    logger: mockServices.logger.mock(),
    limits: { ...LIMITS, ...limits },
  });
  open.push(created);
  return created;
}

/** Creates a store with one pipeline and an empty outbox. */
async function setUp(databases: TestDatabases) {
  const setup = await storeWithPipeline(databases);
  await empty(setup.store);
  const rows = async (): Promise<Array<{ kind: string; attempts: number }>> =>
    setup.database.knex('outbox').orderBy('id').select('*');
  return { ...setup, rows };
}

async function empty(store: Store) {
  const claimed = await store.claimOutbox('test', new Date(), 1_000, 1_000);
  await store.settleOutbox(claimed.map(({ id }) => id));
}

describeEachDatabase('OutboxSender', databases => {
  it('sends entries after a write, events in order, and deletes them', async () => {
    const { store, id, change, rows } = await setUp(databases);
    const effects = new Recorder();
    const sending = sender(store, effects, { pollMs: 60_000 });
    sending.start();

    await change({ timeline: [entry('a'), entry('people'), entry('c')] });
    sending.wake();
    await until(async () => (await rows()).length === 0);

    expect(effects.done.filter(call => call.startsWith('publish'))).toEqual([
      'publish a',
      'publish people',
      'publish c',
    ]);
    expect(effects.done).toContain(`signal ${id}`);
    expect(effects.done).toContain('notify people');
    expect(effects.done).toHaveLength(5);
  });

  it('finds entries without a wake-up, such as after a restart', async () => {
    const { store, change, rows } = await setUp(databases);
    await change({ timeline: [entry('a')] });
    const effects = new Recorder();

    sender(store, effects).start();
    await until(async () => (await rows()).length === 0);

    expect(effects.done).toContain('publish a');
  });

  it('coalesces the signals of several changes', async () => {
    const { store, id, change, rows } = await setUp(databases);
    for (let n = 0; n < 5; n++) {
      await change({ wakeAt: at(n) });
    }
    const effects = new Recorder();

    sender(store, effects).start();
    await until(async () => (await rows()).length === 0);

    expect(effects.done).toEqual([`signal ${id}`]);
  });

  it('retries a failed event before later events of the pipeline', async () => {
    const { store, id, change, rows } = await setUp(databases);
    const effects = new Recorder();
    effects.failing.add('publish b');
    await change({ timeline: [entry('a'), entry('b'), entry('c')] });
    const other = await store.savePipelineDocument(
      goodDocument({ entityRef: 'component:default/other' }),
      new Date(),
    );

    const sending = sender(store, effects);
    sending.start();
    await until(() => effects.done.includes(`signal ${other.id}`));
    await until(() => effects.done.includes('publish document.changed'));
    // Signals do not wait for events.
    await until(() => effects.done.includes(`signal ${id}`));
    await until(() => effects.failed.has('publish b'));
    expect(effects.done).not.toContain('publish c');
    await change({ timeline: [entry('d')] });
    effects.failing.clear();
    sending.wake();

    await until(async () => (await rows()).length === 0);
    expect(
      effects.done.filter(
        call => call.startsWith('publish') && !call.includes('document'),
      ),
    ).toEqual(['publish a', 'publish b', 'publish c', 'publish d']);
  });

  it('does not republish an event if its notification fails', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    effects.failing.add('notify people');
    await change({ timeline: [entry('people'), entry('b')] });

    sender(store, effects).start();
    await until(() => effects.failed.has('notify people'));
    await until(async () => (await rows()).length === 1);
    expect(await rows()).toMatchObject([{ kind: 'notification' }]);
    effects.failing.clear();
    await until(async () => (await rows()).length === 0);

    expect(effects.done.filter(call => !call.startsWith('signal'))).toEqual([
      'publish people',
      'publish b',
      'notify people',
    ]);
  });

  it('resends an entry after a crash between sending and deleting', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    await change({ timeline: [entry('a')] });
    // Simulates a process that sends the entry but cannot record it.
    const ended = {
      hasOutboxEntries: store.hasOutboxEntries,
      claimOutbox: (...args: Parameters<Store['claimOutbox']>) =>
        store.claimOutbox(args[0], args[1], 200, args[3]),
      saveReachedAudiences: () => new Promise<never>(() => {}),
      deferOutbox: async () => {
        throw new Error('The process has ended.');
      },
      settleOutbox: async () => {
        throw new Error('The process has ended.');
      },
    };
    const first = sender(ended, effects, { pollMs: 60_000 });
    first.start();
    await until(() => effects.done.includes('publish a'));
    await first.stop();
    expect((await rows()).length).toBe(2);

    sender(store, effects).start();
    await until(async () => (await rows()).length === 0);

    expect(effects.done.filter(call => call === 'publish a')).toHaveLength(2);
  });

  it('drops an expired entry, so that it does not block later ones', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    effects.failing.add('publish a');
    await change({ timeline: [entry('a'), entry('b')] });

    sender(store, effects, { giveUpAfterMs: -Infinity }).start();
    await until(async () => (await rows()).length === 0);

    expect(effects.done).toContain('publish b');
  });

  it('drops a refused message after some minutes, in which health reports it', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    const notify = jest.fn().mockRejectedValue(new TerminalError('Refused'));
    effects.notify = notify;
    await change({ timeline: [entry('people')] });
    let now = Date.parse((await store.readLag(new Date())).oldestOutboxAt!);

    sender(store, effects, {}, () => new Date(now)).start();
    await until(async () => {
      now += notify.mock.calls.length < 2 ? 1000 : 0;
      return notify.mock.calls.length >= 2;
    });
    expect(await rows()).toContainEqual(
      expect.objectContaining({ kind: 'notification' }),
    );
    now += 11 * 60_000;

    await until(async () => (await rows()).length === 0);
  });

  it('times out a slow delivery', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    effects.publish = () => new Promise<void>(() => {});
    await change({ timeline: [entry('a')] });

    const sending = sender(store, effects, { timeoutMs: 20 });
    sending.start();
    await until(async () => {
      const [row] = await rows();
      return row?.kind === 'timeline' && row.attempts > 0;
    });
    await sending.stop();

    expect(await rows()).toMatchObject([{ kind: 'timeline' }]);
  });

  it('releases unsent entries on stop', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    let release = () => {};
    const held = new Promise<void>(resolve => {
      release = resolve;
    });
    const publish = effects.publish.bind(effects);
    effects.publish = async (...args) => {
      await held;
      await publish(...args);
    };
    await change({ timeline: [entry('a'), entry('b')] });
    const stopping = sender(store, effects, { pollMs: 60_000 });
    stopping.start();
    await until(async () => (await rows()).length === 2);

    const stopped = stopping.stop();
    release();
    await stopped;
    expect(effects.done.filter(call => call.includes('publish'))).toEqual([
      'publish a',
    ]);

    sender(store, effects).start();
    await until(async () => (await rows()).length === 0);
    expect(effects.done.filter(call => call.includes('publish'))).toEqual([
      'publish a',
      'publish b',
    ]);
  });

  it('sends more entries than fit into one batch', async () => {
    const { store, change, rows } = await setUp(databases);
    const effects = new Recorder();
    const kinds = Array.from({ length: 450 }, (_, n) => `n${n}`);
    await change({ timeline: kinds.map(entry) });

    sender(store, effects, { pollMs: 60_000 }).start();
    await until(async () => (await rows()).length === 0);

    expect(effects.done.filter(call => call.includes('publish'))).toEqual(
      kinds.map(kind => `publish ${kind}`),
    );
  });
});

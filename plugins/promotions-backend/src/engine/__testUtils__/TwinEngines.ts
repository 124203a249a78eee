import { TestDatabases } from '@promotions/testkit/databases';
import {
  createTestEngine,
  TestEngine,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { DEFAULT_LOG_LIMITS } from '../../database/steps/stepLogs';
import { Store } from '../../database/Store';
import { createEngine, Engine } from '../createEngine';
import { PipelineAccess } from '../PipelineAccess';

const ULID = /\b[0-9A-HJKMNP-TV-Z]{26}\b/g;
const ALL = 5_000;

class WriteRefused extends Error {}

export interface Twin {
  engine: Engine;
  access: PipelineAccess;
}

/**
 * Two engines on one database. One reads partial snapshots, and writes. The
 * other reads everything, and only says what it would write.
 */
export class TwinEngines {
  /** Counts the snapshots that omitted freight. */
  partialReads = 0;
  #writes: unknown[] = [];
  #complete!: Twin;
  #partial!: Twin;

  private constructor(readonly setup: TestEngine) {}

  static async create(
    databases: TestDatabases,
    recent: number,
    options: TestEngineOptions,
  ) {
    const twins = new TwinEngines(await createTestEngine(databases, options));
    twins.#complete = await twins.#open(ALL);
    twins.#partial = await twins.#open(recent);
    return twins;
  }

  /** Expects both to write the same change, or else to give the same answer. */
  async compare(name: string, call: (twin: Twin) => Promise<unknown>) {
    const expected = await this.#outcome(this.#complete, call);
    const actual = await this.#outcome(this.#partial, call);
    // eslint-disable-next-line jest/no-standalone-expect -- the rule does not recognize methods
    expect({ [name]: actual }).toEqual({ [name]: expected });
  }

  async #outcome(twin: Twin, call: (twin: Twin) => Promise<unknown>) {
    this.#writes = [];
    const result = await call(twin).catch(error => {
      const isRefusal =
        /^(Input|Conflict|NotFound|NotAllowed|PromotionRefused)Error/;
      if (error instanceof WriteRefused || isRefusal.test(error.name)) {
        return error.message;
      }
      throw error;
    });
    // New records get random IDs.
    const ids = new Map<string, number>();
    const text = JSON.stringify(this.#writes[0] ?? result ?? null);
    return JSON.parse(
      text.replace(ULID, id => {
        ids.set(id, ids.get(id) ?? ids.size);
        return `id-${ids.get(id)}`;
      }),
    );
  }

  async #open(recentFreight: number): Promise<Twin> {
    const store = await Store.create({
      database: {
        getClient: async () => this.setup.knex,
        migrations: { skip: true },
      },
      limits: { ...DEFAULT_LOG_LIMITS, freight: ALL, recentFreight },
    });
    const applyChanges = store.applyChanges.bind(store);
    store.applyChanges = async (...args) => {
      this.#writes.push(args[2]);
      if (recentFreight === ALL) {
        throw new WriteRefused();
      }
      await applyChanges(...args);
    };
    const readSnapshot = store.readSnapshot.bind(store);
    store.readSnapshot = async (...args) => {
      const snapshot = await readSnapshot(...args);
      this.partialReads += snapshot?.gaps ? 1 : 0;
      return snapshot;
    };
    const access = { ...this.setup.access, store };
    const hooks = { stageTouched() {}, async refreshDocument() {} };
    return { access, engine: createEngine(access, hooks) };
  }
}

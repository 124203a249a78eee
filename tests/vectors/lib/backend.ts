import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import { MiddlewareFactory } from '@backstage/backend-defaults/rootHttpRouter';
import { ConfigReader } from '@backstage/config';
import {
  FreightWithStatus,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import express from 'express';
import { sendEvent } from '@promotions/testkit/http';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { createSqlite } from '@promotions/testkit/databases';
import { aPolicy, createTestEngine } from '@promotions/testkit/engine';
import {
  createEventRouter,
  Store,
  EventReceiver,
  ReportResolver,
  ConfiguredSender,
  PipelineAccess,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { writeChanges } from '@promotions/testkit/fixtures';

const ENTITY = 'component:default/vectors';
const REF = 'url:https://vectors.example.com/promotions.yaml';
const SENDER = 'cluster';
const SECRET = 'a secret of the vectors';
const CLUSTER: ConfiguredSender = {
  name: SENDER,
  secrets: [SECRET],
  auth: 'hmac',
  format: 'promotions',
  mappings: [],
  mayReportFor: () => true,
};

export const silentLogger: LoggerService = {
  error: () => {},
  warn: () => {},
  info: () => {},
  debug: () => {},
  child: () => silentLogger,
};

const noopAuditor: AuditorService = {
  createEvent: async () => ({
    success: async () => {},
    fail: async () => {},
  }),
};

/**
 * The engine with its own store and the deployment events route. It has one
 * pipeline, with automatic promotion to every stage.
 */
export interface TestBackend {
  access: PipelineAccess;
  pipelineId: string;
  setNow(instant: string): void;
  /**
   * Sends a signed event at the given time, reconciles, and returns the HTTP
   * status.
   */
  send(event: Record<string, unknown>, at: string): Promise<number>;
  close(): Promise<void>;
}

export async function openBackend(options: {
  pipeline: Pipeline;
  freight: FreightWithStatus[];
  /** Maps each stage to the ID of its current freight. */
  current: Record<string, string>;
  /** When the current freight entered its stage. */
  since: string;
}): Promise<TestBackend> {
  const knex = (await createSqlite(true)).connect();
  const database = { getClient: async () => knex };
  const {
    id: pipelineId,
    store,
    access,
    engine,
    reports,
    clock,
  } = await createTestEngine(
    { knex, database },
    {
      pipeline: options.pipeline,
      document: {
        entityRef: ENTITY,
        ref: REF,
        status: { ref: REF, state: 'Good', errors: [] },
        entity: {},
      },
      policies: [aPolicy('vectors', { autoPromotion: true })],
      startTime: options.since,
    },
  );
  await seed(store, pipelineId, options);
  access.store = withSoak(store, options.freight);
  const route = await serve(reports, access);
  return {
    access,
    pipelineId,
    setNow: instant => {
      clock.now = new Date(instant);
    },
    send: async (event, at) => {
      clock.now = new Date(at);
      const status = await route.send({ ...event, pipeline: pipelineId });
      await engine.reconcile(pipelineId);
      return status;
    },
    close: async () => {
      await route.close();
      await knex.destroy();
    },
  };
}

/** Stores the initial state of the case. */
async function seed(
  store: Store,
  pipelineId: string,
  options: Parameters<typeof openBackend>[0],
): Promise<void> {
  const { freight, current, since } = options;
  const stays = freight.flatMap(({ id, origin, status }) =>
    Object.entries({
      ...Object.fromEntries(
        Object.entries(current)
          .filter(([, runs]) => runs === id)
          .map(([stage]) => [stage, { since }]),
      ),
      ...status.currentlyIn,
    }).map(([stage, stay]) => ({
      stage,
      origin,
      freight: id,
      since: stay.since,
    })),
  );
  const { revision } = (await store.getPipeline(pipelineId))!;
  await writeChanges(
    store,
    pipelineId,
    revision,
    {
      freightCreated: freight,
      entered: stays.sort((a, b) => Date.parse(a.since) - Date.parse(b.since)),
      verified: freight.flatMap(({ id, status }) =>
        Object.entries(status.verifiedIn).map(([stage, { verifiedAt }]) => ({
          stage,
          freight: id,
          at: verifiedAt,
        })),
      ),
      cleared: freight.flatMap(({ id, status }) =>
        Object.entries(status.clearedFor).map(([stage, clearing]) => ({
          stage,
          freight: id,
          ...clearing,
        })),
      ),
      rejected: freight.flatMap(({ id, status }) =>
        status.rejections.map(rejection => ({ freight: id, ...rejection })),
      ),
    },
    new Date(since),
  );
}

/**
 * Wraps the store so that snapshots have the `longestSoakMs` values of the
 * case.
 */
function withSoak(store: Store, freight: FreightWithStatus[]): Store {
  const verifiedById = new Map(
    freight.map(({ id, status }) => [id, status.verifiedIn]),
  );
  return new Proxy(store, {
    get(target, key) {
      if (key !== 'readSnapshot') {
        const value: unknown = Reflect.get(target, key);
        return typeof value === 'function' ? value.bind(target) : value;
      }
      const readSnapshot: Store['readSnapshot'] = async (...args) => {
        const snapshot = await target.readSnapshot(...args);
        for (const { id, status } of snapshot?.freight ?? []) {
          for (const [stage, verified] of Object.entries(status.verifiedIn)) {
            verified.longestSoakMs = Math.max(
              verified.longestSoakMs,
              verifiedById.get(id)?.[stage]?.longestSoakMs ?? 0,
            );
          }
        }
        return snapshot;
      };
      return readSnapshot;
    },
  });
}

/** Serves the real deployment events route. */
async function serve(reports: ReportResolver, access: PipelineAccess) {
  const { now } = access;
  const app = express();
  app.use(
    createEventRouter({
      senders: new Map([[SENDER, CLUSTER]]),
      receiver: new EventReceiver({ reports, now, auditor: noopAuditor }),
      auditor: noopAuditor,
      now,
    }),
  );
  app.use(
    MiddlewareFactory.create({
      config: new ConfigReader({}),
      logger: silentLogger,
    }).error(),
  );
  const server = createServer(app).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    send: (event: Record<string, unknown>) =>
      sendEvent(
        `http://127.0.0.1:${port}`,
        { name: SENDER, secret: SECRET },
        event,
      ),
    close: async () => {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

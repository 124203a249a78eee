import {
  mockCredentials,
  mockErrorHandler,
  mockServices,
} from '@backstage/backend-test-utils';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  runCheck,
  CatalogPeople,
  createRouter,
  EventLimits,
  EventReceiver,
  IntakeLimits,
  OperationRunner,
  toStoredEntity,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import {
  Environment,
  Freeze,
  Pipeline,
  Policy as PromotionPolicy,
} from '@promotions/backstage-plugin-promotions-common';
import { CheckRequest } from '@promotions/backstage-plugin-promotions-backend/planner';
import express from 'express';
import { TestDatabase } from '../databases';
import { createTestEngine, noSecrets, outboundTo } from '../engine';
import { goodDocument } from '../fixtures/records';
import { AuditEvent, createRecordingAuditor } from './auditor';
import { ALLOW, createTestAuthorizer, Policy } from './authorization';
import { component, withHiddenEntities } from './catalog';
import { createRouterServices } from './routerServices';
import { createSenders, SenderOptions } from './senders';
import { Method, sharedServer } from './sharedServer';
import { threeStagePipeline } from './stages';

export const ADA = 'user:default/ada';
export const BEN = 'user:default/ben';

type Outcome = 'Succeeded' | 'Failed';

export type TestApi = Awaited<ReturnType<typeof createTestApi>>;

/** The real router on a test engine, with mock Backstage services. */
export async function createTestApi(
  testDatabase: TestDatabase,
  options: {
    entities?: Entity[];
    /**
     * Defaults to {@link threeStagePipeline}. With null, no pipeline is stored.
     */
    pipeline?: Pipeline | null;
    senders?: SenderOptions;
    eventLimits?: Partial<EventLimits>;
    intake?: Partial<IntakeLimits>;
  } = {},
) {
  const {
    entities = [component('podinfo', 'group:default/team-a')],
    pipeline = threeStagePipeline(),
  } = options;
  const state = createState(Object.keys(options.senders ?? {}));
  const now = () => new Date(state.now);
  const auth = mockServices.auth({ pluginId: 'promotions' });
  const catalog = catalogServiceMock({ entities });
  const logger = mockServices.logger.mock();
  const testEngine = await createTestEngine(testDatabase, {
    pipeline,
    document: pipeline ? { entity: toStoredEntity(entities[0]) } : undefined,
    now,
    environments: () => state.configured.environments,
    intake: options.intake,
    access: {
      configured: state.configured,
      people: new CatalogPeople({ catalog, auth, logger, now, maxAgeMs: 0 }),
      written: (pipelineId, { checks }) => {
        state.dueChecks.push(...checks.map(check => ({ pipelineId, check })));
      },
    },
    hooks: {
      refreshDocument: async pipelineId => {
        state.refreshed.push(pipelineId);
      },
    },
  });
  const { id, store, engine, reports, access, registry, knex } = testEngine;
  const environments = testEngine.environments!;

  const authorizer = await createTestAuthorizer(state, {
    store,
    auth,
    catalog: withHiddenEntities(catalog, () => state.hidden),
    environments: environments.current,
  });
  const auditor = createRecordingAuditor(state);
  const senders = createSenders(options.senders ?? {}, name =>
    state.granted.has(name),
  );
  const receiver = new EventReceiver({
    reports,
    now: access.now,
    auditor,
    limits: options.eventLimits,
  });
  const services = createRouterServices(testEngine, {
    auth,
    catalog,
    environments,
  });
  const runner = new OperationRunner({ ...services, engine, store, auditor });
  const app = express();
  app.use(
    createRouter({
      ...services,
      runner,
      authorizer,
      httpAuth: mockServices.httpAuth({
        pluginId: 'promotions',
        defaultCredentials: mockCredentials.none(),
      }),
      auditor,
      events: { senders, receiver },
      now,
    }),
  );
  app.use(mockErrorHandler());
  const send = await sharedServer();

  return {
    app,
    fleet: services.fleet,
    store,
    engine,
    reports,
    access,
    runner,
    authorizer,
    auditor,
    senders,
    receiver,
    templates: services.templates,
    validator: services.validator,
    state,
    knex,
    id,
    /** Advances the clock. */
    pass: (ms: number) => {
      state.now = new Date(state.now.getTime() + ms);
    },
    settle: testEngine.settle,
    freight: testEngine.createFreight,
    finish: (pipelineId: string, stage: string, phase?: Outcome) =>
      testEngine.finish(stage, phase, pipelineId),
    finishTask: (taskId: string, phase?: Outcome, message?: string) =>
      testEngine.finishWork({ kind: 'task', id: taskId }, phase, message),
    /** Runs the pending checks, like the watcher, with a grant for the hosts. */
    askChecks: async (...hosts: string[]) => {
      for (const { pipelineId, check } of state.dueChecks.splice(0)) {
        await runCheck(
          {
            access,
            source: uses => registry.conditionSources.get(uses),
            outboundFor: () => outboundTo(...hosts),
            secretsFor: noSecrets,
            logger,
          },
          pipelineId,
          check,
        );
      }
    },
    /** Stores another pipeline, or a new document for an existing one. */
    declare: (name: string, entity: Entity, overrides?: Partial<Pipeline>) =>
      store.savePipelineDocument(
        goodDocument({
          entityRef: stringifyEntityRef(entity),
          ref: `url:https://git.example.com/${name}.yaml`,
          pipeline: { ...threeStagePipeline(), ...overrides, name },
          entity: toStoredEntity(entity),
        }),
        state.now,
      ),
    /** Sends a request as the user, or without credentials for null. */
    call: (method: Method, path: string, user: string | null = ADA) => {
      const call = send(app, method, path);
      return user === null
        ? call
        : call.set('Authorization', mockCredentials.user.header(user));
    },
  };
}

/** Mutable state of the mock services: their settings and recorded calls. */
function createState(senders: string[]) {
  return {
    now: new Date('2026-12-01T12:00:00.000Z'),
    policy: (() => ALLOW) as Policy,
    questions: [] as string[][],
    /** Maps a user to the entity that the user cannot see in the catalog. */
    hidden: new Map<string, string>(),
    groups: new Map<string, string[]>(),
    audited: [] as AuditEvent[],
    /** IDs of the pipelines whose documents were refreshed. */
    refreshed: [] as string[],
    /** The app configuration. */
    configured: {
      policies: [] as PromotionPolicy[],
      freezes: [] as Freeze[],
      environments: [] as Environment[],
      overrides: { maxDurationMs: 7 * 24 * 3_600_000 },
    },
    /** Checks that are due and have not run yet. */
    dueChecks: [] as Array<{ pipelineId: string; check: CheckRequest }>,
    /** Senders that may report deployments of the entity. */
    granted: new Set(senders),
  };
}

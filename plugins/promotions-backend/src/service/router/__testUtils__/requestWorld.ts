import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import {
  Board,
  InboxItem,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ADA,
  component,
  createTestApi,
  declared,
  openApprovalGate,
} from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';
import { aFreeze, aPolicy, until } from '@promotions/testkit/engine';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';

export const EVE = 'user:default/eve';
export const ADMIN = 'user:default/root';
const ADMINS = 'group:default/admins';

/** `prod` has verified 1.0.0 and runs 1.1.0. Ada has also created 1.2.0. */
export async function requestWorld(
  database: TestDatabase,
  dependencies: Entity[] = [],
) {
  const users = ['ada', 'ben', 'eve'].map(name => ({
    ...component(name),
    kind: 'User',
  }));
  const prod = declared('prod', [], [], { targets: [], healthy: ['Healthy'] });
  const podinfo = component('podinfo', 'group:default/team-a');
  podinfo.relations!.push(
    ...dependencies.map(it => ({
      type: 'dependsOn',
      targetRef: stringifyEntityRef(it),
    })),
  );
  const api = await createTestApi(database, {
    entities: [podinfo, ...dependencies, ...users],
    pipeline: {
      name: 'podinfo',
      origins: [{ name: 'app', subscriptions: [], creation: 'Automatic' }],
      stages: [prod],
    },
  });
  const { configured } = api.state;
  Object.assign(configured, {
    contacts: { promote: [], override: [ADMINS] },
    releases: { progressDeadline: 600_000, gracePeriod: 0 },
  });
  const post = (path: string, body?: object, user = ADA) => {
    api.pass(1000);
    return api.call('post', path, user).send(body);
  };
  const at = (path: string) => `/pipelines/${api.id}${path}`;
  const promote = (body: object, user = ADA) =>
    post(at('/promotions'), { stage: 'prod', ...body }, user);
  const health = (status: 'True' | 'False') => {
    api.pass(1000);
    return api
      .call('put', at('/stages/prod/conditions/Healthy'))
      .send({ status })
      .expect(200);
  };
  const settle = () => {
    api.pass(1000);
    return api.engine.reconcile(api.id);
  };
  const release = async (freight: string) => {
    await promote({ freight }).expect(201);
    await api.finish(api.id, 'prod');
  };
  for (const freight of ['1.0.0', '1.1.0']) {
    await api.freight(freight);
    await release(freight);
    await health('True');
  }
  await api.freight('1.2.0');
  await api.knex('outbox').delete();
  const stage = async (user = ADA) =>
    ((await api.call('get', at('/board'), user)).body as Board).stages[0];
  return {
    api,
    at,
    post,
    promote,
    release,
    health,
    settle,
    stage,
    /** Requests a promotion, and returns it. */
    request: async (body: object, user = ADA): Promise<Promotion> => {
      const flags = { request: true, requestOverride: true };
      return (await promote({ ...flags, ...body }, user)).body.promotion;
    },
    decide: (freight: string, decision: string, user: string) =>
      post(
        at('/approvals'),
        {
          stage: 'prod',
          freight,
          gate: 'careful/release',
          decision,
          comment: 'Not today',
        },
        user,
      ),
    freeze: (isFrozen: boolean, to?: string) => {
      const freeze = aFreeze('incident', { windows: [{ to }] });
      configured.freezes = isFrozen ? [freeze] : [];
      return settle();
    },
    requireApproval: (
      from: string[],
      { count = 1, autoPromotion = false } = {},
    ) => {
      const options = { count, from, preventSelfApproval: true };
      const gates = [openApprovalGate('release', options)];
      configured.policies = [aPolicy('careful', { gates, autoPromotion })];
      return settle();
    },
    inbox: async (user: string): Promise<InboxItem[]> =>
      (await api.call('get', '/inbox', user).expect(200)).body.items,
    /** Delivers the outbox. Returns "recipients: title description" of requests. */
    notified: async () => {
      const sender = new OutboxRecorder(api.access);
      await until(async () => !(await api.knex('outbox').first()));
      await sender.stop();
      return [
        ...sender.of('approval-wanted'),
        ...sender.of('promotion-ended'),
      ].map(({ recipients, payload: { title, description } }) => {
        const to = [Object(recipients).entityRef].flat();
        const names = to.map(ref => ref.split('/')[1]).join(', ');
        return `${names}: ${title.replace('podinfo: ', '')} ${description}`;
      });
    },
  };
}

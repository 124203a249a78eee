import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  Calendar,
  Gate,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { TestDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  ALLOW,
  BEN,
  component,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { expectResponse } from './expectResponse';

const entities = {
  cart: component('cart', 'group:default/web'),
  pay: component('pay', 'group:default/money'),
  shop: component('shop', 'group:default/web'),
};

type Name = keyof typeof entities;

/**
 * Three pipelines with `dev` and `prod`. Ben cannot see `pay` or any `prod`
 * stage.
 */
export async function calendarWorld(database: TestDatabase) {
  const api = await createTestApi(database, {
    entities: Object.values(entities),
    pipeline: null,
  });
  const declare = async (name: Name, ...gates: Gate[]) => {
    const stages = [declared('dev', []), declared('prod', [], gates)];
    return (await api.declare(name, entities[name], { stages })).id;
  };
  const ids = {
    cart: await declare('cart'),
    pay: await declare('pay'),
    shop: await declare('shop'),
  };
  const resourceType = RESOURCE_TYPE_PROMOTIONS_STAGE;
  api.state.hidden.set(BEN, 'component:default/pay');
  api.state.policy = ({ name }, user) =>
    user === BEN && name === stageReadPermission.name
      ? {
          result: AuthorizeResult.CONDITIONAL,
          pluginId: 'promotions',
          resourceType,
          conditions: {
            resourceType,
            rule: 'HAS_STAGE',
            params: { names: ['dev'] },
          },
        }
      : ALLOW;
  return {
    api,
    ids,
    declare,
    /** Creates a freeze, or updates the one with the given ID. */
    async freeze(more: object, id?: string): Promise<string> {
      const call = id
        ? api.call('put', `/freezes/${id}`)
        : api.call('post', '/freezes');
      const { body } = await call
        .send({
          name: 'stop',
          reason: 'An incident.',
          windows: [{ from: '2026-01-01T00:00:00Z' }],
          ...more,
        })
        .expect(id ? 200 : 201);
      return body.id;
    },
    async request(name: Name, stage: string) {
      const { freight } = await api.engine.createFreight(
        ids[name],
        { artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }] },
        { ref: ADA, kind: 'person' },
      );
      await api
        .call('post', `/pipelines/${ids[name]}/promotions`)
        .send({ stage, freight: freight.id, request: true })
        .expect(201);
      await api.settle();
    },
    async calendar(query = '', user = ADA): Promise<Calendar> {
      const answer = await api.call('get', `/fleet/calendar?${query}`, user);
      expectResponse(answer, operations.getCalendar, 200);
      return answer.body;
    },
  };
}

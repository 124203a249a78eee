import { Entity } from '@backstage/catalog-model';
import {
  MatrixPage,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { ADA, component, createTestApi } from '@promotions/testkit/api';

export const ada = { ref: ADA, kind: 'person' as const };

export function service(
  name: string,
  more: {
    kind?: string;
    owner?: string;
    partOf?: string;
    type?: string;
    tags?: string[];
    title?: string;
  } = {},
): Entity {
  const {
    kind = 'Component',
    owner,
    partOf,
    type = 'service',
    tags,
    title,
  } = more;
  const { relations = [], metadata, apiVersion } = component(name, owner);
  return {
    apiVersion,
    kind,
    metadata: { ...metadata, tags, title },
    spec: { type },
    relations: partOf
      ? [...relations, { type: 'partOf', targetRef: partOf }]
      : relations,
  };
}

/** The test API with helpers for promoting versions and reading the matrix. */
export async function matrixApi(...args: Parameters<typeof createTestApi>) {
  const api = await createTestApi(...args);
  const matrix = async (query = ''): Promise<MatrixPage> =>
    (await api.call('get', `/fleet/matrix?${query}`).expect(200)).body;
  const push = async (id: string, version: string, origin = 'app') => {
    api.pass(1000);
    const artifacts = [{ kind: 'generic' as const, name: origin, version }];
    return (await api.engine.createFreight(id, { origin, artifacts }, ada))
      .freight.id;
  };
  const start = async (
    id: string,
    stage: string,
    version: string,
    origin?: string,
  ) => {
    const freight = await push(id, version, origin);
    await api.engine.createPromotion(id, { stage, freight }, ada);
  };
  return {
    ...api,
    matrix,
    push,
    start,
    promote: async (...given: Parameters<typeof start>) => {
      await start(...given);
      await api.finish(given[0], given[1]);
      await api.settle();
    },
    names: async (query = '') =>
      (await matrix(query)).items.map(row => row.name),
    choices: async () =>
      (await api.call('get', '/fleet/choices').expect(200)).body,
  };
}

export const stagesOf = (row: MatrixRow) =>
  row.cells.flatMap(cell => cell.stages);

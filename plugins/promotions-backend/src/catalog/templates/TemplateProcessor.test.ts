import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { component } from '../__testUtils__/catalogFixture';
import { user } from './__testUtils__/service';
import { TemplateProcessor } from './TemplateProcessor';

it('annotates entities that use a template, even while Promotions is down', async () => {
  const items = [{ template: 'service', entities: { 'spec.type': 'service' } }];
  const logger = mockServices.logger.mock();
  const listTemplateAssignments = jest.fn(async () => ({ items }));
  const cache = new Map();
  const entities = [
    user('asks'),
    component('assigned', {}),
    component('other', {}, { type: 'website' }),
    component('own', { 'promotions/pipeline-ref': 'dir:.' }),
  ];
  const marks = () => {
    const processor = new TemplateProcessor(
      { listTemplateAssignments },
      logger,
    );
    const mark = async (entity: Entity) => {
      const { metadata } = await processor.postProcessEntity(
        entity,
        {},
        {},
        {
          get: async () => cache.get(entity),
          set: async (_, value) => void cache.set(entity, value),
        },
      );
      return metadata.annotations?.['promotions/pipeline-ref'];
    };
    return Promise.all(entities.map(mark));
  };
  const expected = ['template', 'template', undefined, 'dir:.'];

  expect(await marks()).toEqual(expected);
  expect(listTemplateAssignments).toHaveBeenCalledTimes(1);
  listTemplateAssignments.mockRejectedValue(new Error('down'));
  expect(await marks()).toEqual(expected);
});

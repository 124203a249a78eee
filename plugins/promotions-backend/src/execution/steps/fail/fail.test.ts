import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { failRunner } from './fail';

describe('fail', () => {
  it.each([
    [{ message: 'The check said no.' }, 'The check said no.'],
    [{}, 'Failed by a `fail` step.'],
  ])('with %j fails terminally: %s', async (config, message) => {
    const context = createMockStepContext({
      config: failRunner.schema.config.parse(config),
      attempt: 1,
    });
    expect(await failRunner.run(context)).toEqual({
      status: 'Failed',
      message,
      terminal: true,
    });
  });
});

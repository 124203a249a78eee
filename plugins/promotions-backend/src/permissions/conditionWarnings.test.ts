import { mockServices } from '@backstage/backend-test-utils';
import { promotionCreatePermission } from '@promotions/backstage-plugin-promotions-common';
import { configuredEnvironments } from '../service/config/rules';
import { Environments } from '../outbound/environments/Environments';
import { createConditionCheck } from './conditionWarnings';
import {
  createPromotionsStageConditionalDecision,
  promotionsStageConditions,
} from './rules';

it('logs an unknown environment in a permission condition once', async () => {
  const logger = mockServices.logger.mock();
  const known = new Environments(
    configuredEnvironments([{ name: 'production' }]),
  );
  const check = createConditionCheck(async () => known, logger);
  const { isInEnvironment, hasStage } = promotionsStageConditions;
  const decision = createPromotionsStageConditionalDecision(
    promotionCreatePermission,
    {
      allOf: [
        hasStage({ names: ['dev'] }),
        { not: isInEnvironment({ names: ['production', 'prodution'] }) },
      ],
    },
  );
  await check([decision]);
  await check([decision]);
  expect(logger.warn.mock.calls).toEqual([
    [expect.stringContaining('`prodution`. Did you mean `production`?')],
  ]);
});

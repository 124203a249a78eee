import { boardTexts } from './texts/board';
import { bulkTexts } from './texts/bulk';
import { calendarTexts } from './texts/calendar';
import { canaryTexts } from './texts/canary';
import { changeLogTexts } from './texts/changeLog';
import { changesTexts } from './texts/changes';
import { filterTexts } from './texts/filters';
import { createTextsRef } from './texts/createTextsRef';
import { deliveryTexts } from './texts/delivery';
import { dialogTexts } from './texts/dialog';
import { fleetTexts } from './texts/fleet';
import { formTexts } from './texts/forms';
import { generatedTexts } from './texts/generated';
import { historyTexts } from './texts/history';
import { inboxTexts } from './texts/inbox';
import { matrixTexts } from './texts/matrix';
import { pageTexts } from './texts/pages';
import { promotionTexts } from './texts/promotion';
import { retryTexts } from './texts/retry';
import { stageTexts } from './texts/stage';
import { templateTexts } from './texts/templates';
import { trainTexts } from './texts/trains';

/**
 * Translation reference with all messages of the plugin.
 *
 * @public
 */
export const promotionsTranslationRef = createTextsRef({
  id: 'promotions',
  messages: {
    ...boardTexts,
    ...bulkTexts,
    ...stageTexts,
    ...templateTexts,
    ...promotionTexts,
    ...retryTexts,
    ...calendarTexts,
    ...canaryTexts,
    ...changeLogTexts,
    ...changesTexts,
    ...deliveryTexts,
    ...dialogTexts,
    ...matrixTexts,
    ...pageTexts,
    ...filterTexts,
    ...fleetTexts,
    ...formTexts,
    ...generatedTexts,
    ...historyTexts,
    ...inboxTexts,
    ...trainTexts,
  },
});

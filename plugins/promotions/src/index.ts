/**
 * Frontend plugin of Promotions for Backstage.
 *
 * @packageDocumentation
 */
export { promotionsPlugin as default } from './plugin';
export { promotionsApiRef, promotionsFleetApiRef } from './api';
export { promotionsTranslationRef } from './translation';

/**
 * The Promotions widget for Backstage's home page.
 *
 * @packageDocumentation
 */
export { promotionsHomeModule as default } from './extensions/home';

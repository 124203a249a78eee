export * from './check';
export { entityPredicate as entities } from '@promotions/backstage-plugin-promotions-common/internal';
export * from './environment';
export * from './host';
export * from './parse';

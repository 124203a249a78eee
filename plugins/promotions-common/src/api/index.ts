export * from './errors';
export * from './FleetApi';
export * from './openApi';
export * from './operations';
export * from './PromotionsApi';
export * from './signals';
export type * from './schemas';
export { apiLimits } from './schemas/text';

export * from './client';
export * from './errors';
export * from './FleetApi';
export * from './openApi';
export * from './operations';
export * from './permissions';
export * from './PromotionsApi';
export type * from './schemas';
export * from './signals';

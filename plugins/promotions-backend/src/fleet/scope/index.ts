export { Fleet } from './Fleet';
export type { FleetScope, ScopedPipeline } from './FleetScope';

export { GAUGES } from './metrics';
export { Telemetry } from './Telemetry';
export { metricsRef, tracingRef } from './services';

export * from './answers';
export * from './github';
export * from './requests';
export * from './SimulatedPulls';
export * from './SimulatedGithub';

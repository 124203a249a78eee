export * from './evaluateAvailability';
export * from './strategy';
export * from './missingArtifacts';

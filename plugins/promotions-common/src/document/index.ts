export * from './approvers';
export {
  hasTemplate,
  missingGrants,
  renderKnown,
} from './checks/configuration';
export { unknownKind } from './checks/resolveKind';
export * from './controllerSteps';
export * from './effectiveConfig';
export * from './gates/condition/comparison';
export { GIT_STEP } from './gitSteps';
export * from './jsonSchema';
export * from './names';
export * from './normalize';
export * from './ownKinds';
export * from './parse';
export * from './parseGates';
export * from './referencedPlaces';
export * from './registry';
export * from './renderSteps';
export * from './schema/pipeline';
export * from './schema/pullRequests';
export { strategySteps } from './strategies';
export * from './tagPattern';
export { formatOfFile } from './updateStep';
export {
  conditionName,
  type Controller,
  controllerCheckType,
  EXTERNAL_CHECK_TYPES,
} from './checkTypes';
export * from './controllerChecks';

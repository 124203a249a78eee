export * from './abort';
export { decideStart, type StartDecision } from './condition';
export * from './limits';
export * from './made';
export * from './openRequests';
export {
  SEALED_OUTPUT,
  type SealedOutput,
  sealedOutputOf,
  stepOutputs,
  withoutSealedOutput,
} from './outputs';
export {
  hasEnded,
  isPassedOver,
  nextStep,
  nextTurn,
  promotionPhase,
  targetPhases,
  type TimedStep,
  type Turn,
} from './phase';
export * from './secretOutputs';
export { fieldsWithSecrets, secretFieldRefusal, stepSecrets } from './secrets';
export { supersededBy } from './superseding';
export * from './transitions';
export {
  type PromotionFacts,
  promotionVariables,
  stepVariables,
  type StepWork,
} from './variables';

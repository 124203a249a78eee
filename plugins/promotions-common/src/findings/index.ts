export { findProblemEnd } from './alarms';
export { requestKind } from './checks/requests';
export { stageLinks } from './links';
export { mentionedFreight } from './namesInStage';
export { awaitsUser, wayBack } from './possibleActions';
export * from './projections';
export { omitKnownFacts, omitRepeats } from './repeats';
export { type StageFacts, stageFacts } from './stageFacts';
export { byUrgency, draftFindings, stageFindings } from './stageFindings';

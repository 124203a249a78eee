export { requestKind } from './checks/requests';
export { stageLinks } from './links';
export { mentionedFreight } from './namesInStage';
export { wayBack } from './possibleActions';
export * from './projections';
export { type FactSource, type StageFacts, stageFacts } from './stageFacts';
export { byUrgency, draftFindings, stageFindings } from './stageFindings';

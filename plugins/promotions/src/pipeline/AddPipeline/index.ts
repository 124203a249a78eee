export { AddPipeline } from './AddPipeline';
export { DocumentSteps } from './DocumentSteps';

export { AddPipeline } from './AddPipeline';

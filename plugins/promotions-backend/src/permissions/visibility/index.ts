export { Narrowing } from './Narrowing';
export { VisiblePipeline } from './VisiblePipeline';
export { toldOnBoard } from './board';

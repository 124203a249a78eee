export { Browser, Person } from './Browser';
export { Demo, importScript } from './Demo';
export { TestPipeline } from './TestPipeline';
export { createLargePipeline } from './largePipeline';

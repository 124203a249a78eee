export { Browser, Person } from './Browser';
export { Demo, importScript } from './Demo';
export { MadePipeline } from './MadePipeline';
export { makeLarge } from './largePipeline';

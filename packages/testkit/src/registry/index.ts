export { ImageRepository } from './ImageRepository';
export { type RunningRegistry, startRegistry } from './startRegistry';

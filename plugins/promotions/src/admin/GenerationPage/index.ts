export { GenerationPage } from './GenerationPage';

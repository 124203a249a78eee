export { deployed, templated } from './components';

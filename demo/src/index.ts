export { templatedComponents } from './components';

export { planProblems } from './planProblems';

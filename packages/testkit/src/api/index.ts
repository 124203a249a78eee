export { ALLOW, DENY, type Policy } from './authorization';
export { component } from './catalog';
export * from './stages';
export * from './testApi';

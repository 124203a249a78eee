export * from './writeJson';

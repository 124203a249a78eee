export * from './RootCauses';

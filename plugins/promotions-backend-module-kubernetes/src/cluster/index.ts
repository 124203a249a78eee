export { Cluster, PODS } from './Cluster';
export { Clusters } from './Clusters';
export { ClusterError, patiently, unless } from './errors';
export * from './objects';

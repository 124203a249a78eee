export { readCustomAuth } from './AuthProviders';
export { Cluster, MOST_LOG_BYTES, PODS } from './Cluster';
export { Clusters } from './Clusters';
export { ClusterError, patiently, unless } from './errors';
export * from './objects';

export { Cluster, MOST_LOG_BYTES, PODS } from './Cluster';
export { readAuthSettings } from './ClusterAuth';
export { Clusters } from './Clusters';
export { ClusterError, patiently, unless } from './errors';
export * from './objects';

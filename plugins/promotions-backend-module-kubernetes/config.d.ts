export interface Config {
  promotions?: {
    kubernetes?: {
      /**
       * What the Jobs of `kubernetes-job` may use of their namespace, for all
       * pipelines with a grant of it. All names take the wildcards * and ?.
       */
      jobs?: Array<{
        /** Its name in Backstage's Kubernetes plugin. */
        cluster: string;
        namespaces: string[];
        /** For `serviceAccount`. Default: none. */
        serviceAccounts?: string[];
        /** Names of Secrets for `envFromSecrets`. Default: none. */
        secrets?: string[];
      }>;
    };
  };
}

export interface Config {
  promotions?: {
    oci?: {
      /**
       * What registries authenticate their webhooks with; each has at least 16
       * characters. Without any, webhooks are refused.
       *
       * @deepVisibility secret
       */
      webhookSecrets?: string[];
    };
  };
}

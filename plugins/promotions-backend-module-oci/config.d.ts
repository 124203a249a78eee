export interface Config {
  promotions?: {
    oci?: {
      /**
       * Secrets that authenticate registry webhooks, each at least 16
       * characters long. If there are none, all webhooks are rejected.
       *
       * @deepVisibility secret
       */
      webhookSecrets?: string[];
    };
  };
}

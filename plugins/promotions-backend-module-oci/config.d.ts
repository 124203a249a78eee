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
      /**
       * Hosts of Google's and Azure's registries, such as
       * `europe-docker.pkg.dev` or `acme.azurecr.io`, to which the backend
       * authenticates with its own cloud identity if the grant has no
       * `credentials`. Defaults to none.
       */
      workloadIdentityHosts?: string[];
      /**
       * Public keys that `signature` checks can name. To rotate a key, list the
       * old and the new one under the same name.
       */
      signingKeys?: Array<{
        /** The name that a check sets as `key`. */
        name: string;
        /** PEM-encoded public key, such as the text of `cosign.pub`. */
        publicKey: string;
      }>;
      /**
       * The text of the `trusted_root.json` of a Sigstore instance, or one root
       * per line, as `gh attestation trusted-root` prints them. Without it, no
       * keyless signature is accepted.
       */
      trustedRoot?: string;
    };
  };
}

import type { TokenCredential } from '@azure/identity';
import { Config } from '@backstage/config';
import {
  abortable,
  basicAuth,
  Login,
  networkFetch,
  parseJson,
} from '@promotions/backstage-plugin-promotions-node/internal';
import type { GoogleAuth } from 'google-auth-library';
import { z } from 'zod';

const KEY = 'promotions.oci.workloadIdentityHosts';
const GOOGLE_HOST = /^([a-z0-9-]+-docker\.pkg\.dev|([a-z]+\.)?gcr\.io)$/;
const AZURE_HOST = /^[a-z0-9-]+\.azurecr\.(io|cn|us)$/;

const GOOGLE_SCOPE = 'https://www.googleapis.com/auth/cloud-platform';
const AZURE_SCOPE = 'https://containerregistry.azure.net/.default';
/** Marks the password as a refresh token of the registry. */
const AZURE_USER = '00000000-0000-0000-0000-000000000000';
/** Shorter than the lifetime of a refresh token. */
const AZURE_REUSE_MS = 15 * 60_000;
const TIMEOUT_MS = 30_000;

const exchangeSchema = z.object({ refresh_token: z.string().min(1) });

/** Creates the vendors' credentials, which cache and renew their tokens. */
export interface CloudCredentials {
  google(): Promise<Pick<GoogleAuth, 'getAccessToken'>>;
  azure(): Promise<TokenCredential>;
}

/** The vendors' default credential chains. Their libraries load on first use. */
export const defaultCredentials: CloudCredentials = {
  async google() {
    const library = await import('google-auth-library');
    return new library.GoogleAuth({ scopes: GOOGLE_SCOPE });
  },
  async azure() {
    const library = await import('@azure/identity');
    return new library.DefaultAzureCredential();
  },
};

/** @throws Error if a configured host belongs to neither vendor */
export function readWorkloadIdentityHosts(config: Config): string[] {
  const hosts = config.getOptionalStringArray(KEY) ?? [];
  const invalid = hosts.find(
    host => !GOOGLE_HOST.test(host) && !AZURE_HOST.test(host),
  );
  if (invalid !== undefined) {
    throw new Error(
      `${KEY}: "${invalid}" is not a registry of Google or Azure. Use a host name such as europe-docker.pkg.dev or acme.azurecr.io.`,
    );
  }
  return hosts;
}

/**
 * Authenticates to the configured registries of Google and Azure with the
 * backend's own identity.
 */
export function workloadIdentityLogin(
  config: Config,
  credentials: CloudCredentials,
  send: typeof fetch = networkFetch,
): Login {
  const hosts = readWorkloadIdentityHosts(config);
  const google = googleLogin(credentials);
  const azure = azureLogin(credentials, send);
  return async (host, signal) => {
    if (!hosts.includes(host)) {
      return undefined;
    }
    const deadline = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
    return (GOOGLE_HOST.test(host) ? google : azure)(host, deadline);
  };
}

function googleLogin(credentials: CloudCredentials): Login {
  let auth: ReturnType<CloudCredentials['google']> | undefined;
  return async (_host, signal) => {
    try {
      auth ??= credentials.google();
      const token = await abortable((await auth).getAccessToken(), signal);
      return basicAuth('oauth2accesstoken', z.string().min(1).parse(token));
    } catch (error) {
      // Create a new client next time, because this one caches a failure to find credentials.
      auth = undefined;
      throw new Error(
        "Failed to get an access token from Google. Ask an administrator to check the backend's workload identity.",
        { cause: error },
      );
    }
  };
}

function azureLogin(credentials: CloudCredentials, send: typeof fetch): Login {
  const passwords = new Map<string, { basic: string; until: number }>();
  let credential: Promise<TokenCredential> | undefined;
  return async (host, signal) => {
    const cached = passwords.get(host);
    if (cached && cached.until > Date.now()) {
      return cached.basic;
    }
    let status = '';
    try {
      credential ??= credentials.azure();
      const access = await (
        await credential
      ).getToken(AZURE_SCOPE, { abortSignal: signal });
      const response = await send(`https://${host}/oauth2/exchange`, {
        method: 'POST',
        body: new URLSearchParams({
          grant_type: 'access_token',
          service: host,
          access_token: z.string().min(1).parse(access?.token),
        }),
        // A redirect would repeat the token to another host.
        redirect: 'error',
        signal,
      });
      status = ` (${response.status})`;
      const body = exchangeSchema.parse(parseJson(await response.text()));
      const basic = basicAuth(AZURE_USER, body.refresh_token);
      passwords.set(host, { basic, until: Date.now() + AZURE_REUSE_MS });
      return basic;
    } catch (error) {
      throw new Error(
        `Failed to get a registry password from Azure${status}. Ask an administrator to check the backend's workload identity, and that it has the role AcrPull on ${host}, or Container Registry Repository Reader if the registry uses ABAC.`,
        { cause: error },
      );
    }
  };
}

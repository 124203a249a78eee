import { Sha256 } from '@aws-crypto/sha256-js';
import { Config } from '@backstage/config';
import {
  Login,
  networkFetch,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { SignatureV4 } from '@smithy/signature-v4';
import { z } from 'zod';
import { awsCredentials } from './awsCredentials';

/** The classic host names, and the dual-stack ones. */
const HOST =
  /^(\d{12})\.dkr(?:\.ecr(?:-fips)?\.([a-z0-9-]+)\.amazonaws\.com(?:\.cn)?|-ecr(?:-fips)?\.([a-z0-9-]+)\.on\.(?:aws|amazonwebservices\.com\.cn))$/;
const EXPIRY_MARGIN_MS = 60 * 60_000;

const responseSchema = z.object({
  authorizationData: z
    .array(z.object({ authorizationToken: z.string(), expiresAt: z.number() }))
    .min(1),
});

/**
 * Fetches ECR passwords with Backstage's `aws` configuration. They expire after
 * twelve hours, so a grant cannot store one.
 */
export function ecrLogin(
  config: Config,
  send: typeof fetch = networkFetch,
): Login {
  const tokens = new Map<string, { basic: string; until: number }>();
  return async (host, signal) => {
    const [, accountId, classic, region = classic] = HOST.exec(host) ?? [];
    const cached = tokens.get(host);
    if (!accountId || (cached && cached.until > Date.now())) {
      return cached?.basic;
    }
    let status = '';
    try {
      const credentials = await awsCredentials(config, accountId, (url, init) =>
        send(url, { ...init, signal }),
      );
      const hostname = `api.ecr.${region}.amazonaws.com${
        host.endsWith('.cn') ? '.cn' : ''
      }`;
      const signer = new SignatureV4({
        service: 'ecr',
        region,
        credentials,
        sha256: Sha256,
      });
      const { method, headers, body } = await signer.sign({
        method: 'POST',
        protocol: 'https:',
        hostname,
        path: '/',
        headers: {
          host: hostname,
          'content-type': 'application/x-amz-json-1.1',
          'x-amz-target':
            'AmazonEC2ContainerRegistry_V20150921.GetAuthorizationToken',
        },
        body: '{}',
      });
      const response = await send(`https://${hostname}/`, {
        method,
        headers,
        body,
        signal,
      });
      status = ` (${response.status})`;
      const [data] = responseSchema.parse(
        await response.json(),
      ).authorizationData;
      const basic = `Basic ${data.authorizationToken}`;
      tokens.set(host, {
        basic,
        until: data.expiresAt * 1000 - EXPIRY_MARGIN_MS,
      });
      return basic;
    } catch (error) {
      throw new Error(
        `Failed to get a registry password from AWS${status}. Ask an administrator to give the permission ecr:GetAuthorizationToken to the identity that \`aws\` configures for account ${accountId}, or else to the main account.`,
        { cause: error },
      );
    }
  };
}

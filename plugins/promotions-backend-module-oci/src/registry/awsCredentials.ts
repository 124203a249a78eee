import { Config } from '@backstage/config';
import { DefaultAwsCredentialsManager } from '@backstage/integration-aws-node';

interface SdkRequest {
  method: string;
  protocol: string;
  hostname: string;
  port?: number;
  path: string;
  query?: Record<string, string>;
  headers: Record<string, string>;
  body?: string;
}

/**
 * Resolves an account's credentials from Backstage's `aws` configuration, or
 * else those of the main account, which a repository policy may allow to pull.
 * Calls STS with `send`, because the SDK's own client ignores the proxy settings.
 */
export async function awsCredentials(
  config: Config,
  accountId: string,
  send: typeof fetch,
) {
  const manager = DefaultAwsCredentialsManager.fromConfig(config);
  const main = await manager.getCredentialProvider();
  // Without an account ID, the manager would look it up with its own STS
  // client, which ignores the proxy settings.
  main.accountId = accountId;
  const provider = await manager.getCredentialProvider({ accountId });
  return provider.sdkCredentialProvider({
    callerClientConfig: { requestHandler: requestHandlerFor(send) },
  });
}

function requestHandlerFor(send: typeof fetch) {
  return {
    async handle(request: SdkRequest) {
      const { method, protocol, hostname, port, path, headers, body } = request;
      const url = new URL(`${protocol}//${hostname}:${port ?? ''}${path}`);
      url.search = new URLSearchParams(request.query).toString();
      const response = await send(url.href, { method, headers, body });
      const received: Record<string, string> = {};
      response.headers.forEach((value, name) => {
        received[name] = value;
      });
      return {
        response: {
          statusCode: response.status,
          headers: received,
          body: new Uint8Array(await response.arrayBuffer()),
        },
      };
    },
  };
}

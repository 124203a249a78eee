import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { readConfig } from '../../service/config';
import { createOutbounds, Outbounds } from '../createOutbounds';
import { LookupAll } from '../lookup';

export const entity = {
  kind: 'Component',
  metadata: {
    name: 'podinfo',
    namespace: 'default',
    annotations: {
      'backstage.io/managed-by-location':
        'url:https://github.com/acme/podinfo/blob/main/catalog-info.yaml',
      'backstage.io/source-location': 'url:https://github.com/acme/secrets/',
    },
  },
  spec: { owner: 'team-a' },
};

export function outbounds(grants: object[], lookup?: LookupAll): Outbounds {
  const secrets = { token: 'token-value', other: 'other-value' };
  const config = readConfig(
    new ConfigReader({ promotions: { grants, secrets } } as never),
  );
  const integrations = ScmIntegrations.fromConfig(
    new ConfigReader({
      integrations: {
        github: [{ host: 'github.com', token: 'hub-token' }],
        gitlab: [{ host: 'gitlab.com', token: 'lab-token' }],
      },
    }),
  );
  return createOutbounds({ config, integrations, lookup });
}

/** Expects a terminal error and returns its message. */
export async function refusal(call: Promise<unknown>): Promise<string> {
  const error = await call.then(
    () => new Error('Expected the call to be refused.'),
    reason => reason,
  );
  expect(isTerminal(error)).toBe(true);
  return error.message;
}

/** Resolves every hostname to these addresses. */
export const resolvingTo =
  (...addresses: string[]): LookupAll =>
  async () =>
    addresses.map(address => ({
      address,
      family: address.includes(':') ? 6 : 4,
    }));

import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import {
  createOutbounds,
  readConfig,
} from '@promotions/backstage-plugin-promotions-backend/internal';

/** The real outbound client, with a grant for the given loopback hosts. */
export function outboundTo(...hosts: string[]): Outbound {
  return fencedOutboundTo(hosts);
}

/** Like `outboundTo`, but calls `beforeEffect` before each modifying request. */
export function fencedOutboundTo(
  hosts: string[],
  beforeEffect?: () => Promise<void>,
): Outbound {
  const grants = [
    {
      name: 'test',
      hosts: hosts.map(host => ({ host, allowLoopback: true })),
    },
  ];
  return createOutbounds({
    config: readConfig(new ConfigReader({ promotions: { grants } })),
    integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
  }).outboundFor(
    { kind: 'Component', metadata: { name: 'podinfo' } },
    { beforeEffect },
  );
}

/** A `secretsFor` that grants no secrets. */
export async function noSecrets() {
  return { values: new Map<string, string>(), refusal: () => undefined };
}

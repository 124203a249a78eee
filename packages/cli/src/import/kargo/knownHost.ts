import { Need } from '../../generate/Needs';
import { SourceNode } from '../SourceNode';
import { Value } from './expressions/Value';

/** Returns the host of a URL, if it is the same in every promotion. */
function knownHost(url: Value): string | undefined {
  const parts = url.parts ?? [url];
  const end = parts.findIndex(part => part.known === undefined);
  const start = parts.slice(0, end < 0 ? undefined : end).map(p => p.known);
  return /^https?:\/\/([^/?#@]+)[/?#]/.exec(
    start.join('') + (end < 0 ? '/' : ''),
  )?.[1];
}

/** Names without a domain, those of private domains, and private addresses. */
const PRIVATE_HOST =
  /^([^.]+|.*\.(svc|local|internal)|(10|127|192\.168|172\.(1[6-9]|2\d|3[01]))\.[\d.]+)(:\d+)?$/;

/** Reports an address that Kargo may reach only because it runs in the cluster. */
export function reportPrivateAddress(node: SourceNode, url: Value): void {
  const host = knownHost(url);
  // A Service such as `prometheus.monitoring` looks public, but rarely has TLS.
  const isPlain = `${(url.parts?.[0] ?? url).known}`.startsWith('http://');
  if (host && (isPlain || PRIVATE_HOST.test(host))) {
    node.changedOnce(
      `The Backstage backend connects to ${host}. If it runs outside Kargo's cluster, replace the address with one that it can reach.`,
    );
  }
}

/** Returns the grant that a request needs, and reports a private address. */
export function hostNeed(node: SourceNode, url: Value): Need {
  const host = knownHost(url);
  reportPrivateAddress(node, url);
  return host
    ? { type: 'host', host }
    : { type: 'note', text: `Grant the host of the URL in ${node.path}.` };
}

/** Applies the backend's proxy and certificate authorities to git. */

import { describeMissingTls } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  describeProxyFailure,
  describeUntrustedCertificate,
  HostFailure,
  hostFailureOfStatus,
  inheritedEnvironment,
  proxyCredentials,
  proxyFor,
  readCertificates,
  temporaryDirectory,
  trustedCertificates,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';

export const UNAUTHENTICATED =
  /could not read (Username|Password)|Authentication failed/;
export const NETWORK_ERROR =
  /unable to access|RPC failed|early EOF|disconnect|hung up/;
const HTTP_STATUS =
  /(?:returned error:|RPC failed; HTTP|tunnel failed, response|Received HTTP code) (\d{3})/;
/**
 * GitHub reports its own faults like a rejected push, and GitLab like a
 * declining hook. Only these fixed texts distinguish them.
 */
const SERVER_FAULT =
  /^remote: (fatal error in commit_refs|Internal Server Error|GitLab: Internal API (unreachable|error \(5\d\d\)))\s*$|\[remote rejected\] .* \(Internal Server Error\)|\(remote failed to report status\)|^fatal: remote error: GitLab is currently unable to handle this request due to load/m;
/** GitLab refuses pushes during maintenance with the status of a missing right. */
export const MAINTENANCE =
  /^remote: Git push is not allowed because this GitLab instance is currently in \(read-only\) maintenance mode/m;

const INHERITED = ['SSL_CERT_DIR', 'GIT_SSL_CAINFO', 'GIT_SSL_CAPATH'];

/** The CA bundles of Debian and Alpine, Red Hat, SUSE and macOS. */
const SYSTEM_BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/**
 * The proxy and TLS variables for one remote. Git gets the decision instead of
 * `NO_PROXY`, which it interprets differently: it could connect directly to a
 * host whose addresses were not checked.
 */
export function networkEnvironment(url: string): Record<string, string> {
  const environment = inheritedEnvironment(INHERITED);
  const proxy = proxyFor(new URL(url), 'git');
  if (proxy) {
    // A URL omits the default port, but curl's default for a proxy is 1080.
    const port = proxy.protocol === 'http:' && !proxy.port ? ':80' : '';
    environment.all_proxy = proxy.href.replace(/\/?$/, port);
  }
  const bundle = caBundle();
  if (bundle) {
    environment.GIT_SSL_CAINFO = bundle;
    environment.GIT_PROXY_SSL_CAINFO = bundle;
  }
  return environment;
}

/** The credentials of the proxy for a remote, to redact them. */
export function proxyCredentialsFor(url: string | undefined) {
  const proxy = url === undefined ? undefined : proxyFor(new URL(url), 'git');
  return proxy && proxyCredentials(proxy);
}

/** Explains a TLS failure in git's output that a retry cannot fix. */
export function describeTlsFailure(stderr: string): string | undefined {
  return /certificate verification failed|certificate signer not trusted|unable to get local issuer|self.signed certificate/.test(
    stderr,
  )
    ? describeUntrustedCertificate()
    : describeMissingTls(stderr);
}

/** Explains a failure of the proxy or of TLS in git's output. */
export function describeNetworkFailure(
  stderr: string,
  url: string,
): string | undefined {
  const tlsFailure = describeTlsFailure(stderr);
  if (tlsFailure || !proxyFor(new URL(url), 'git')) {
    return tlsFailure;
  }
  const status =
    /(?:CONNECT tunnel failed, response|Received HTTP code|returned error:(?= 407)) (\d{3})/.exec(
      stderr,
    )?.[1];
  if (status) {
    return describeProxyFailure(Number(status));
  }
  return /resolve proxy|Failed to connect to|Proxy CONNECT aborted/.test(stderr)
    ? describeProxyFailure()
    : undefined;
}

/** Reads from git's output whether the whole host is affected. */
export function hostFailureIn(
  stderr: string,
  hasCredentials: boolean,
): HostFailure | undefined {
  if (MAINTENANCE.test(stderr)) {
    return 'unavailable';
  }
  const status = UNAUTHENTICATED.test(stderr)
    ? 401
    : Number(HTTP_STATUS.exec(stderr)?.[1]);
  if (status) {
    return hostFailureOfStatus(status, hasCredentials);
  }
  if (SERVER_FAULT.test(stderr)) {
    return 'unavailable';
  }
  return NETWORK_ERROR.test(stderr) ? 'noResponse' : undefined;
}

let written: { certificates: string; file: string } | undefined;

/**
 * Git reads only one CA file, so this writes one with the private CAs and those
 * that git would trust otherwise.
 */
function caBundle(): string | undefined {
  const certificates = trustedCertificates() ?? fallbackCertificates();
  if (!certificates) {
    return undefined;
  }
  // A cleanup job may have deleted the temporary file.
  if (written?.certificates !== certificates || !existsSync(written.file)) {
    const directory = mkdtempSync(join(temporaryDirectory(), 'promotions-ca-'));
    process.once('exit', () =>
      rmSync(directory, { recursive: true, force: true }),
    );
    const defaults = readCertificates(
      process.env.GIT_SSL_CAINFO ?? SYSTEM_BUNDLES.find(existsSync),
    );
    const file = join(directory, 'bundle.pem');
    writeFileSync(file, `${[certificates, ...defaults].join('\n')}\n`);
    written = { certificates, file };
  }
  return written.file;
}

/** The CAs of Node.js, if git has none, as in a slim container image. */
function fallbackCertificates(): string | undefined {
  const hasOwn =
    process.platform !== 'linux' ||
    INHERITED.some(name => process.env[name]) ||
    SYSTEM_BUNDLES.some(existsSync);
  return hasOwn ? undefined : rootCertificates.join('\n');
}

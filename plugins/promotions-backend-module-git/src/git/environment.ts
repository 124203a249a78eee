/**
 * The environment of git processes. Ignores system and user configuration, and
 * disables every feature through which a repository could run programs.
 */

import { GrantedRepository } from '@promotions/backstage-plugin-promotions-node';
import {
  Cache,
  inheritedEnvironment,
  temporaryDirectory,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { networkEnvironment } from './network';

export type Credentials = NonNullable<GrantedRepository['credentials']>;

/** URL and credentials of the one remote that a git process may access. */
export interface Access {
  url: string;
  credentials?: Credentials;
  /** See `ResolvedRepository`. */
  integrationKey?: string;
  /** The IP addresses that the host resolved to when it was validated. */
  addresses?: string[];
  refusal?: GrantedRepository['refusal'];
  /** See `ResolvedRepository`. */
  ownsFilesOn?(branch: string): boolean;
}

// Variables for locating programs and temporary files.
const INHERITED = ['PATH', 'SystemRoot', 'TEMP', 'TMP'];

const SETTINGS: Record<string, string> = {
  'advice.detachedHead': 'false',
  'commit.gpgSign': 'false',
  'core.askPass': '',
  'core.attributesFile': '/dev/null',
  'core.autocrlf': 'false',
  'core.excludesFile': '/dev/null',
  'core.fsmonitor': 'false',
  'core.hooksPath': '/dev/null',
  'core.protectHFS': 'true',
  'core.protectNTFS': 'true',
  'credential.helper': '',
  // Saves the process that would unpack the objects.
  'fastimport.unpackLimit': '0',
  'fetch.recurseSubmodules': 'false',
  // Keep fetched objects in a pack file, which other clones can reuse.
  'fetch.unpackLimit': '1',
  'gc.auto': '0',
  // A redirect could lead outside the grant.
  'http.followRedirects': 'false',
  // Abort a transfer that stays below 1 KiB/s for a minute.
  'http.lowSpeedLimit': '1024',
  'http.lowSpeedTime': '60',
  'maintenance.auto': 'false',
  'protocol.file.allow': 'never',
  'push.gpgSign': 'false',
  'rerere.enabled': 'false',
  // The default of git 3, so that all versions behave alike.
  'safe.bareRepository': 'explicit',
  'submodule.recurse': 'false',
  'user.useConfigOnly': 'true',
};

/** URLs that their server redirects to the same URL with `.git`, as GitLab does. */
export const needsGitSuffix = new Cache<true>();

/**
 * Builds the environment of a git process. Credentials are passed as a header
 * scoped to the origin, so that they never appear on a command line.
 */
export function gitEnvironment(access?: Access): Record<string, string> {
  const settings: Array<[string, string]> = Object.entries(SETTINGS);
  if (access && needsGitSuffix.has(access.url)) {
    settings.push([`url.${access.url}.git.insteadOf`, access.url]);
  }
  if (access?.credentials) {
    settings.push([
      `http.${new URL(access.url).origin}/.extraHeader`,
      access.credentials.scheme === 'Bearer'
        ? `Authorization: Bearer ${access.credentials.password}`
        : `Authorization: Basic ${basic(access.credentials)}`,
    ]);
  }
  // An IPv6 literal needs no resolution.
  if (access?.addresses?.length && !access.url.includes('//[')) {
    settings.push(['http.curloptResolve', resolution(access)]);
  }
  const environment: Record<string, string> = {
    LC_ALL: 'C',
    TMPDIR: temporaryDirectory(),
    // Not a directory, so that nothing can be read from it.
    HOME: '/dev/null',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_ATTR_NOSYSTEM: '1',
    GIT_TERMINAL_PROMPT: '0',
    GIT_ASKPASS: '',
    GIT_EDITOR: 'true',
    GIT_PAGER: 'cat',
    GIT_OPTIONAL_LOCKS: '0',
    // The defaults differ between git versions.
    GIT_DEFAULT_HASH: 'sha1',
    GIT_DEFAULT_REF_FORMAT: 'files',
    // Without a remote, allow no protocol.
    GIT_ALLOW_PROTOCOL: access ? 'http:https' : 'none',
    GIT_CONFIG_COUNT: String(settings.length),
    ...(access && networkEnvironment(access.url)),
    ...inheritedEnvironment(INHERITED),
  };
  settings.forEach(([key, value], index) => {
    environment[`GIT_CONFIG_KEY_${index}`] = key;
    environment[`GIT_CONFIG_VALUE_${index}`] = value;
  });
  return environment;
}

/** Removes credentials from a text, in all encodings in which they are used. */
export function redact(text: string, credentials?: Credentials): string {
  if (!credentials) {
    return text;
  }
  return [
    basic(credentials),
    credentials.password,
    encodeURIComponent(credentials.password),
  ]
    .filter(secret => secret !== '')
    .reduce((redacted, secret) => redacted.split(secret).join('***'), text);
}

/**
 * Pins the host to the validated IP addresses to prevent DNS rebinding.
 * Requires git 2.37 or later.
 */
function resolution({ url, addresses = [] }: Access): string {
  const { hostname, port, protocol } = new URL(url);
  const list = addresses.map(address =>
    address.includes(':') ? `[${address}]` : address,
  );
  const defaultPort = protocol === 'https:' ? '443' : '80';
  return `${hostname}:${port || defaultPort}:${list.join(',')}`;
}

function basic({ username, password }: Credentials): string {
  return Buffer.from(`${username}:${password}`).toString('base64');
}

import { canonicalUrl } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { isIP } from 'node:net';
import { addressProblem, AddressRules } from './addresses';

/**
 * Parses a URL from a document, and rejects ambiguous ones.
 *
 * @throws TerminalError if the URL is invalid
 */
export function parseHttpUrl(text: string): URL {
  const refuse = (reason: string) =>
    new TerminalError(`The address ${redactUrl(text)} ${reason}`);
  // The URL parser silently drops or converts these characters.
  if (/[\s\\]|\p{Cc}/u.test(text)) {
    throw refuse('has spaces, backslashes or control characters. Remove them.');
  }
  let url: URL;
  try {
    url = new URL(text);
  } catch {
    throw refuse('is not a valid URL. Use the format `https://host/path`.');
  }
  if (url.protocol !== 'http:' && url.protocol !== 'https:') {
    throw refuse('has an unsupported scheme. Use https:// or http://.');
  }
  if (url.username || url.password || /^[^/]*\/\/[^/?#]*@/.test(text)) {
    throw refuse(
      'contains a username or password. Move the credentials to a grant.',
    );
  }
  url.hash = '';
  return url;
}

/**
 * Returns the canonical URL of a repository. Steps and sources receive it, so
 * their caches and locks do not depend on the spelling in the document.
 *
 * @throws TerminalError if the URL is invalid
 */
export function parseRepositoryUrl(text: string): URL {
  const refuse = (reason: string) =>
    new TerminalError(`The repository ${redactUrl(text)} ${reason}`);
  if (/^(ssh:\/\/|[\w.-]+@[\w.-]+:)/.test(text)) {
    throw refuse(
      'is an SSH address, which is not supported. Use its HTTPS URL, and put a token in the grant.',
    );
  }
  const url = parseHttpUrl(text);
  const written = text.replace(/^[^/]*\/\/[^/?#]*/, '').split(/[?#]/)[0];
  if (url.search || /[?#]/.test(text)) {
    throw refuse('has a query or fragment. Remove it.');
  }
  // Some servers drop what follows a `;`, and only then resolve the dots.
  if (/(^|\/)\.{1,2}([/;]|$)/.test(written)) {
    throw refuse('has `.` or `..` in its path. Use the resolved path.');
  }
  if (/%(2e|2f|3b|5c|25|0)/i.test(written)) {
    throw refuse(
      'has percent-encoded characters in its path. Use the plain path.',
    );
  }
  if (written.replace(/\/$/, '').includes('//')) {
    throw refuse('has an empty path segment. Remove the double slash.');
  }
  url.pathname = url.pathname.replace(/\/$/, '');
  return canonicalUrl(url);
}

/** Redacts the credentials and query of a URL for display. */
export function redactUrl(url: string | URL): string {
  return String(url)
    .replace(/\/\/[^/@]*@/, '//***@')
    .replace(/\?.*$/s, '?…')
    .replace(/\p{Cc}/gu, ' ')
    .slice(0, 300);
}

/** The hostname, without IPv6 brackets or a trailing dot. */
export function hostnameOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, '').replace(/\.$/, '');
}

/**
 * Returns why an IP address or localhost is blocked. Other hostnames are
 * checked when they are resolved.
 */
export function hostProblem(url: URL, rules: AddressRules): string | undefined {
  const name = hostnameOf(url);
  if (isIP(name)) {
    return addressProblem(name, rules);
  }
  return name === 'localhost' || name.endsWith('.localhost')
    ? addressProblem('127.0.0.1', rules)
    : undefined;
}

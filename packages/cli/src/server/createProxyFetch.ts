import { EnvHttpProxyAgent, fetch as undiciFetch } from 'undici';
import { CliError } from '../exitCodes';

/** Creates a `fetch` that uses a proxy for all hosts except those in `noProxy`. */
export function createProxyFetch(options: {
  httpProxy?: string;
  httpsProxy?: string;
  noProxy?: string;
}): typeof fetch {
  // Empty values keep the agent from reading `process.env`.
  const dispatcher = new EnvHttpProxyAgent({
    httpProxy: proxyUrl(options.httpProxy),
    httpsProxy: proxyUrl(options.httpsProxy),
    noProxy: options.noProxy ?? '',
  });
  const send = undiciFetch as unknown as typeof fetch;
  return (input, init) => send(input, { ...init, dispatcher } as RequestInit);
}

function proxyUrl(value = ''): string {
  const url = !value || value.includes('://') ? value : `http://${value}`;
  if (url && !(URL.canParse(url) && /^https?:/i.test(url))) {
    // The value can contain a password.
    throw new CliError(
      'usage',
      'Invalid HTTPS_PROXY or HTTP_PROXY. Use the form http://proxy.example.com:3128.',
    );
  }
  return url;
}

import { Config } from '@backstage/config';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { z } from 'zod';
import { baseUrl } from '../argocd/urls';
import { locationFields } from '../cluster';
import { readSetting } from '../readList';

export const INSTANCES_KEY = 'promotions.argocd.instances';
const PORTAL_KEY = 'argocd.appLocatorMethods';

/** An account of Argo CD. `key` is the setting that has its secret. */
export type Account = { key: string } & (
  { token: string } | { username: string; password: string }
);

export interface InstanceSettings {
  name: string;
  cluster: string;
  /** Without `/api/v1` or a trailing slash. */
  url: string;
  caFile?: string;
  serverName?: string;
  proxyUrl?: string;
  reader: Account;
  /** Never the portal's account. */
  writer?: Account;
}

const entrySchema = z
  .strictObject(
    {
      name: z.string().min(1),
      cluster: locationFields.cluster.optional(),
      url: baseUrl.optional(),
      token: z
        .string()
        .trim()
        .regex(/^[!-~]+$/, 'must be a token without spaces')
        .optional(),
      caFile: z.string().min(1).optional(),
      serverName: z
        .string()
        .regex(/^([\w-]+\.)*[a-z][\w-]*$/i, 'must be a hostname without a port')
        .optional(),
      proxyUrl: z.string().min(1).optional(),
    },
    {
      error: issue =>
        issue.code === 'unrecognized_keys' && issue.keys.includes('secure')
          ? '`secure` is not supported, because certificates are always verified. Set `caFile` and `serverName`.'
          : undefined,
    },
  )
  .refine(({ url, token }) => !url || token, {
    path: ['token'],
    error: "is required with `url`, which never gets the portal's credentials",
  })
  .transform(entry => ({ ...entry, cluster: entry.cluster ?? entry.name }));

const entriesSchema = z
  .array(entrySchema)
  .refine(
    all =>
      (['name', 'cluster'] as const).every(
        key => new Set(all.map(it => it[key])).size === all.length,
      ),
    'each instance needs a different name and cluster',
  )
  .default([]);

/** Validates the entries without the portal's settings, which may be in another file. */
export function readInstanceEntries(config: Config) {
  return readSetting(config, INSTANCES_KEY, entriesSchema);
}

/** @throws ConfigError if an instance has no URL or no credentials */
export function readInstances(config: Config): InstanceSettings[] {
  return readInstanceEntries(config).map(({ token, ...entry }, index) => {
    const invalid = (message: string) =>
      new ConfigError([{ path: `${INSTANCES_KEY}[${index}]`, message }]);
    const portal = entry.url
      ? undefined
      : findPortalInstance(config, entry.name);
    const url = entry.url ?? baseUrl.safeParse(portal?.getOptional('url')).data;
    if (!url) {
      throw invalid(
        `\`${PORTAL_KEY}\` has no instance ${entry.name} with a valid URL. Correct the name, or set \`url\` and \`token\`.`,
      );
    }
    if ((entry.caFile || entry.serverName) && !url.startsWith('https:')) {
      throw invalid('`caFile` and `serverName` need an https URL.');
    }
    const writer = token ? toTokenAccount(INSTANCES_KEY, token) : undefined;
    const reader = (portal && readPortalAccount(config, portal)) ?? writer;
    if (!reader) {
      throw invalid(
        config.has('argocd.oidcConfig')
          ? '`argocd.oidcConfig` is not supported. Set `token`.'
          : `Instance ${entry.name} has no credentials in \`${PORTAL_KEY}\`. Set \`token\`.`,
      );
    }
    return { ...entry, url: toRootUrl(url), reader, writer };
  });
}

/** Also accepts the target of Roadie's proxy, which ends in `/api/v1/`. */
function toRootUrl(url: string): string {
  return url.replace(/(\/api\/v1)?\/*$/, '');
}

/** Also accepts the cookie that Roadie's proxy sends: `argocd.token=<token>`. */
function toTokenAccount(key: string, token: string): Account {
  return { key, token: token.replace(/^argocd\.token=/, '') };
}

function findPortalInstance(config: Config, name: string): Config | undefined {
  return config
    .getOptionalConfigArray(PORTAL_KEY)
    ?.flatMap(method => method.getOptionalConfigArray('instances') ?? [])
    .find(instance => instance.getOptional('name') === name);
}

function readPortalAccount(
  config: Config,
  instance: Config,
): Account | undefined {
  const token = readText(instance, 'token')?.trim();
  if (token) {
    return toTokenAccount(PORTAL_KEY, token);
  }
  const [username, password] = ['username', 'password'].map(
    key => readText(instance, key) ?? readText(config, `argocd.${key}`),
  );
  const key = readText(instance, 'password') ? PORTAL_KEY : 'argocd.password';
  return username && password ? { key, username, password } : undefined;
}

/** Unlike `getOptionalString`, accepts the empty value of an unused variable. */
function readText(config: Config, key: string): string | undefined {
  return config.getOptional(key) ? config.getString(key) : undefined;
}

import type { TestGithub } from '@promotions/testkit/github';

export interface ConfigOptions {
  port: number;
  database: { host: string; port: number; user: string; password: string };
  workDir: string;
  entitiesFile: string;
  effectsHost: string;
  gitUrl: string;
  github?: TestGithub;
  token: string;
  senderSecret: string;
  leaseMs: number;
  /**
   * Document refresh interval. Defaults to a day, which disables it for the
   * test.
   */
  refreshMs?: number;
}

export const SENDER = 'cluster';

/** A production-like app configuration for one of two replicas. */
export function replicaConfig(options: ConfigOptions): object {
  const { port, effectsHost, github } = options;
  const baseUrl = `http://127.0.0.1:${port}`;
  return {
    app: { title: 'Faults', baseUrl },
    organization: { name: 'Faults' },
    backend: {
      baseUrl,
      listen: { host: '127.0.0.1', port },
      auth: {
        externalAccess: [
          {
            type: 'static',
            options: { token: options.token, subject: 'person' },
          },
        ],
      },
      database: {
        client: 'pg',
        connection: {
          ...options.database,
          database: 'postgres',
          // Release the locks of a paused process eventually.
          idle_in_transaction_session_timeout: 15_000,
        },
        pluginDivisionMode: 'schema',
      },
      reading: { allow: [{ host: effectsHost, paths: ['/documents/'] }] },
    },
    discovery: {
      endpoints: [
        {
          target: `http://${effectsHost}/{{pluginId}}`,
          plugins: ['auth', 'notifications'],
        },
      ],
    },
    ...(github && { integrations: { github: [github.integration] } }),
    permission: {
      enabled: false,
      promotions: {
        releaseManagers: ['ada', 'ben', 'cleo'].map(
          name => `user:default/${name}`,
        ),
      },
    },
    catalog: {
      rules: [{ allow: ['Component'] }],
      processingInterval: { hours: 24 },
      locations: [{ type: 'file', target: options.entitiesFile }],
    },
    promotions: {
      workingDirectory: options.workDir,
      documents: {
        refreshInterval: { milliseconds: options.refreshMs ?? 24 * 3_600_000 },
      },
      grants: [
        {
          name: 'faults',
          repositories: [
            {
              url: `${options.gitUrl}/git/*`,
              paths: ['**'],
              allowLoopback: true,
            },
            ...(github ? [github.grant] : []),
          ],
          hosts: [{ host: effectsHost, allowLoopback: true }],
        },
      ],
      ...(github && { git: { pullRequests: { interval: { seconds: 1 } } } }),
      senders: [{ name: SENDER, secrets: [options.senderSecret] }],
      policies: [
        { name: 'production-follows', stages: ['prod'], autoPromotion: true },
      ],
      limits: {
        promotions: 16,
        passes: 8,
        callsPerHost: 100,
        lease: { milliseconds: options.leaseMs },
        poll: { seconds: 1 },
      },
      outbox: {
        lease: { seconds: 4 },
        timeout: { seconds: 2 },
        poll: { seconds: 1 },
      },
    },
  };
}

import { mockCredentials } from '@backstage/backend-test-utils';
import { VERSION_HEADER } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  BackendOptions,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import {
  RecordedRequest,
  TestResponse,
  TestServer,
} from '@promotions/testkit/net';
import { reportDeployment } from '@promotions/testkit/http';
import { setTimeout } from 'node:timers/promises';
import { CliOptions, startCli } from './runCli';

/** Labels of a version decide whether it fails or waits in `dev`. */
const documentOf = (name: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  ${name.startsWith('set') ? 'origins: [{ name: app }, { name: chart }]' : ''}
  tasks:
    smoke:
      steps:
        - uses: wait-for-approval
          id: result
          if: "'slow' in freight.labels"
          with: {}
        - uses: compose-output
          with: { passed: true }
  stages:
    - name: dev
      ${name.startsWith('targets') ? 'targets: [{ name: eu }]' : ''}
      promotion:
        steps:
          - uses: fail
            if: "'broken' in freight.labels"
            with: { message: '\${{ freight.labels.broken }}' }
          - uses: compose-output
            with: { deployed: true }
      verification:
        tasks: [{ uses: 'task:smoke', id: smoke }]
    - name: staging
      promotion:
        steps: [{ uses: compose-output, with: { deployed: true } }]
    - name: prod
      gates: [{ name: release, approval: {} }]
      promotion:
        steps: [{ uses: compose-output, with: { deployed: true } }]
`;

const FORWARDED_HEADERS = ['authorization', 'content-type', 'idempotency-key'];

const CI_TOKEN = mockCredentials.service.token();

const SENDER_SECRET = 'the-secret-of-the-cluster';

export type CliBackend = Awaited<ReturnType<typeof startCliBackend>>;

/**
 * Starts the real backend with a pipeline for each name. In those whose name
 * starts with `auto`, a policy promotes to `dev` and `staging`. Those whose name
 * starts with `set` have the origins `app` and `chart`, and those whose name
 * starts with `targets` have the target `eu` in `dev`.
 */
export async function startCliBackend(
  names: string[],
  {
    features,
    database,
    config,
  }: Pick<BackendOptions, 'features' | 'database'> & {
    config?: Record<string, object>;
  } = {},
) {
  const policies = names
    .filter(name => name.startsWith('auto'))
    .map(name => ({
      name,
      entities: { 'metadata.name': name },
      stages: ['dev', 'staging'],
      autoPromotion: true,
    }));
  const senders = [{ name: 'cluster', secrets: [SENDER_SECRET] }];
  const documents = Object.fromEntries(
    names.map(name => [name, documentOf(name)]),
  );
  const backend: RunningBackend = await startBackend({
    documents,
    features,
    database,
    config: {
      ...config,
      promotions: { policies, senders, ...config?.promotions },
    },
  });

  /** Starts a command line whose arguments contain no spaces. */
  const start = (line: string, options: CliOptions = {}) => {
    const cli = startCli(line.split(' '), {
      ...options,
      env: {
        PROMOTIONS_URL: backend.baseUrl,
        PROMOTIONS_TOKEN: CI_TOKEN,
        ...options.env,
      },
    });
    let hasEnded = false;
    cli.result.then(() => (hasEnded = true));
    const printed = async (text: string) => {
      while (!(cli.output.stdout + cli.output.stderr).includes(text)) {
        if (hasEnded) {
          throw new Error(`No "${text}" in ${JSON.stringify(cli.output)}`);
        }
        await setTimeout(10);
      }
    };
    return { ...cli, printed };
  };
  const run = (line: string, options?: CliOptions) =>
    start(line, options).result;
  const token = mockCredentials.user.token('user:default/rita');
  return {
    backend,
    start,
    run,
    /** Runs `approve` as a user, once there is something to approve. */
    async approve(args: string) {
      for (let attempt = 1; ; attempt++) {
        const result = await run(`approve ${args} --token ${token}`);
        if (!result.stderr.includes('needs no approval') || attempt === 500) {
          return result;
        }
        await setTimeout(20);
      }
    },
    /** Starts a server in front of the backend, which can delay or lose responses. */
    startGateway(
      handle: (
        request: RecordedRequest,
        forward: () => Promise<TestResponse>,
      ) => Promise<TestResponse>,
    ) {
      return TestServer.start(request =>
        handle(request, async () => {
          const { method, path, body, headers } = request;
          const response = await fetch(backend.baseUrl + path, {
            method,
            body: body || undefined,
            headers: FORWARDED_HEADERS.filter(name => headers[name]).map(
              (name): [string, string] => [name, String(headers[name])],
            ),
          });
          return {
            status: response.status,
            headers: {
              [VERSION_HEADER]: response.headers.get(VERSION_HEADER)!,
            },
            body: await response.text(),
          };
        }),
      );
    },
    /** Reports that the target `eu` of `dev` has deployed a revision. */
    async reportDeployment(name: string, revision: string) {
      await reportDeployment(
        backend.url,
        { name: 'cluster', secret: SENDER_SECRET },
        {
          entityRef: `component:default/${name}`,
          stage: 'dev',
          target: 'eu',
          revision,
        },
      );
    },
    /** Replaces text in the document of a pipeline. */
    async edit(name: string, pattern: RegExp, text: string) {
      documents[name] = documents[name].replace(pattern, text);
      await backend.client.refreshPipeline(name);
    },
    async promotions(pipeline: string, stage: string) {
      return (await backend.client.listPromotions(pipeline, { stage })).items;
    },
  };
}

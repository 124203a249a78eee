import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import { startBackend } from '@promotions/testkit/backend';
import { Remote } from '@promotions/testkit/git';
import { runCli } from './runCli';

export type GitBackend = Awaited<ReturnType<typeof startGitBackend>>;

/** Starts the real backend with the pipeline `shop`, and a repository whose `prod.yaml` has 0.9.0. */
export async function startGitBackend(documentFor: (url: string) => string) {
  const remote = await Remote.start({}, { 'prod.yaml': 'tag: 0.9.0\n' });
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  const backend = await startBackend({
    features: [gitModule],
    documents: { shop: documentFor(remote.url) },
    config: { promotions: { grants: [{ name: 'git', repositories }] } },
  });
  return {
    remote,
    backend,
    /** Runs a command line whose arguments contain no spaces. */
    cli: (line: string) =>
      runCli(line.split(' '), {
        env: {
          PROMOTIONS_URL: backend.baseUrl,
          PROMOTIONS_TOKEN: mockCredentials.service.token(),
        },
      }),
    async stop() {
      await backend.stop();
      await remote.stop();
    },
  };
}

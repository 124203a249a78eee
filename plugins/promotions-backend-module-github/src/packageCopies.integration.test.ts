import { ForgeBusyError } from '@promotions/backstage-plugin-promotions-node';
import { loadSeparateCopy } from '@promotions/testkit/backend';
import { TestGithub } from '@promotions/testkit/github';
import { Registered } from './__testUtils__/Registered';

it('waits out a rate limit that a separate copy of promotions-node reports', async () => {
  const [githubModule, copy] = loadSeparateCopy(() => [
    require('./index').default,
    require('@promotions/backstage-plugin-promotions-node'),
  ]);
  expect(copy.ForgeBusyError).not.toBe(ForgeBusyError);
  const github = await TestGithub.start();
  try {
    const steps = await Registered.on(github, githubModule);
    github.intercept = () => ({ status: 429, headers: { 'retry-after': '9' } });
    expect(await steps.run('git-merge-pr', { number: 1 })).toMatchObject({
      status: 'Running',
      retryAfterMs: 9_000,
    });
  } finally {
    await github.stop();
  }
});

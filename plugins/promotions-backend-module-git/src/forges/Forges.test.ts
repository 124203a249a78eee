import { ConfigReader } from '@backstage/config';
import {
  createMockOutbound,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { createOpenPrRunner } from '../steps/openPr';
import { Forges } from './Forges';
import { readInterval } from './interval';

const url = 'https://git.example.com/team/deploy.git';
const place = { stage: 'dev', stages: new Map(), task: false };

function provider(name: string, host: string) {
  const never = async () => {
    throw new Error('Unexpected call.');
  };
  return {
    name,
    handles: (repository: string) => new URL(repository).host === host,
    find: never,
    open: never,
    get: never,
    merge: never,
  };
}

const config = {
  repository: url,
  sourceBranch: 'change',
  targetBranch: 'main',
  title: 'Change',
};

describe('forges', () => {
  const errorMessage = `No pull request provider for ${url}. Ask an administrator to install the module for its forge and configure the integration for git.example.com (installed: github).`;

  it('are matched by repository, and a document without one is rejected', () => {
    const forges = new Forges();
    const { problems } = createOpenPrRunner(forges);
    forges.addProvider(provider('github', 'github.com'));
    expect(problems?.(config, place)).toEqual([
      { path: ['repository'], message: errorMessage },
    ]);
    forges.addProvider(provider('other', 'git.example.com'));
    expect(problems?.(config, place)).toEqual([]);
    // Invalid and unresolved URLs are reported when the step runs.
    const unknown = { ...config, repository: '${{ vars.repository }}' };
    expect(problems?.(unknown, place)).toEqual([]);
  });

  it('fail a step terminally if none is installed', async () => {
    const forges = new Forges();
    forges.addProvider(provider('github', 'github.com'));
    const context = createMockStepContext<unknown>({
      config,
      outbound: createMockOutbound({ repositories: { [url]: undefined } }),
    });
    await expect(createOpenPrRunner(forges).run(context)).rejects.toMatchObject(
      { terminal: true, message: errorMessage },
    );
  });

  it('are called only for granted repositories', async () => {
    const forges = new Forges();
    forges.addProvider(provider('other', 'git.example.com'));
    await expect(
      createOpenPrRunner(forges).run(
        createMockStepContext<unknown>({ config }),
      ),
    ).rejects.toThrow('No grant');
  });

  it('must have unique names', () => {
    const forges = new Forges();
    forges.addProvider(provider('github', 'github.com'));
    expect(() =>
      forges.addProvider(provider('github', 'github.acme.com')),
    ).toThrow('Duplicate pull request provider "github".');
  });
});

describe('the pull request polling interval', () => {
  const read = (interval: string | Record<string, number>) =>
    readInterval(
      new ConfigReader({
        promotions: { git: { pullRequests: { interval } } },
      }),
    );

  it('defaults to 30 seconds and is configurable', () => {
    expect(readInterval(new ConfigReader({}))).toBe(30_000);
    expect(read('2m')).toBe(120_000);
    expect(read('1h30m')).toBe(5_400_000);
    expect(read({ seconds: 5 })).toBe(5_000);
  });

  it.each(['now', '0s', { days: 2 }])('rejects %j', interval => {
    expect(() => read(interval)).toThrow(
      'promotions.git.pullRequests.interval: must be a duration from 1 second to 1 day',
    );
  });
});

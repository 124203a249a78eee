import { mockServices } from '@backstage/backend-test-utils';
import { ForgeApi } from '@promotions/backstage-plugin-promotions-node';
import {
  ForgePauses,
  ResolvedRepository,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { HostPauses } from './HostPauses';

it.each([
  ["the integration's", 'integrations.github', true],
  ["a grant's", undefined, false],
])(
  'follows a rate limit of %s credentials: %s, %s',
  async (_, integrationKey, isPaused) => {
    let nowMs = 0;
    const now = () => new Date(nowMs);
    const forgePauses = new ForgePauses();
    const repository: ResolvedRepository = {
      url: 'https://git.example.com/acme/deploy.git',
      credentials: { username: 'bot', password: 'token' },
      integrationKey,
      pauses: forgePauses,
    };
    const fetch = async () => ({ status: 429, headers: {}, body: '' });
    const api = new ForgeApi(
      { repository, outbound: { fetch }, signal: new AbortController().signal },
      {
        name: 'Forge',
        credentials: 'a token',
        headers: {},
        isBusy: () => true,
        textOf: () => '',
        refusalOf: () => new Error(),
      },
      { apiBaseUrl: 'https://api.example.com', path: '', now },
    );
    await expect(api.send({ path: '' })).rejects.toThrow(
      'Forge rate limit exceeded. Paused until 1970-01-01 00:01 UTC.',
    );

    const logger = mockServices.logger.mock();
    const pauses = new HostPauses({ now, logger, forgePauses });
    const document = 'https://git.example.com/acme/shop/promotions.yaml';
    expect(pauses.isPaused(document)).toBe(isPaused);
    expect(pauses.isPaused('https://other.example.com/a.yaml')).toBe(false);
    expect(pauses.isPaused(document.replace('acme', 'other'))).toBe(false);
    nowMs = 60_000;
    expect(pauses.isPaused(document)).toBe(false);

    // A refresh resumes document reads, but not the steps.
    await expect(api.send({ path: '' })).rejects.toThrow('00:03 UTC');
    expect(pauses.isPaused(document)).toBe(isPaused);
    pauses.resume(document);
    expect(pauses.isPaused(document)).toBe(false);
    await expect(api.send({ path: '' })).rejects.toThrow('00:03 UTC');
  },
);

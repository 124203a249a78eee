import { ConfigSources } from '@backstage/config-loader';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readLimits } from './limits';
import { senders } from './senders';
import { withUnsetVariableHints } from './unsetVariables';

describe('a configuration error', () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'promotions-config-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  const errorOf = async (text: string) => {
    const file = join(folder, 'app-config.yaml');
    await writeFile(file, text);
    const argv = ['--config', file];
    const config = await ConfigSources.toConfig(
      ConfigSources.default({ argv, watch: false }),
    );
    config.close();
    const promotions = config.getOptionalConfig('promotions');
    return withUnsetVariableHints(
      config,
      () => {
        readLimits(promotions);
        senders.parse(promotions?.getOptional('senders') ?? []);
      },
      argv,
    ).then(
      () => undefined,
      error => error.message as string,
    );
  };

  it('names only the relevant unset environment variables', async () => {
    const message = await errorOf(`
integrations: { github: [{ host: github.com, token: '\${UNSET_ELSEWHERE}' }] }
promotions:
  senders:
    - name: '\${UNSET_SENDER}'
      auth: '\${UNSET_AUTH:-hmac}'
      secrets: ['\${UNSET_SECRET}']
`);
    expect(message).toContain('UNSET_SENDER (promotions.senders[0].name)');
    expect(message).toContain(
      'UNSET_SECRET (promotions.senders[0].secrets[0])',
    );
    expect(message).not.toMatch(/UNSET_ELSEWHERE|UNSET_AUTH/);
  });

  it('is unchanged if all variables are set', async () => {
    const message = await errorOf('promotions: { limits: { passes: none } }');
    expect(message).toMatch(/^Invalid configuration: [^]*passes/);
    expect(message).not.toContain('environment variables');
  });
});

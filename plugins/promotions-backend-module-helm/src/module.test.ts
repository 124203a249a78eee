import { registerModules } from '@promotions/testkit/backend';
import promotionsModuleHelm from '.';

async function start(helm: object) {
  const { steps } = await registerModules([promotionsModuleHelm], {
    promotions: { helm },
  });
  return [...steps.values()];
}

describe('the module', () => {
  it('registers its step', async () => {
    const [runner, ...others] = await start({ timeout: '1m30s' });
    expect(others).toEqual([]);
    expect(runner).toMatchObject({
      uses: 'helm-template',
      buildsWorkDir: true,
    });
  });

  it('fails at startup with an invalid configuration', async () => {
    await expect(start({ command: './helm' })).rejects.toThrow(
      'promotions.helm.command',
    );
  });
});

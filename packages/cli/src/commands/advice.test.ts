import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  createConditionSource,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { until } from '@promotions/testkit/engine';
import { z } from 'zod';
import { CliBackend, startCliBackend } from '../__testUtils__/cliBackend';

let cli: CliBackend;

const simulatedHealth = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'simulated-health',
  register(reg) {
    reg.registerInit({
      deps: { promotions: promotionsExtensionPoint },
      async init({ promotions }) {
        promotions.addConditionSource(
          createConditionSource({
            uses: 'simulated',
            description: 'Reports a deleted resource.',
            schema: z.object({}),
            probe: async () => ({
              status: 'False',
              diagnosis: { missing: true },
            }),
          }),
        );
      },
    });
  },
});

beforeAll(async () => {
  cli = await startCliBackend(['shop'], { features: [simulatedHealth] });
});
afterAll(() => cli.backend.stop());

describe('following the advice', () => {
  it('lists what changed, and promotes again to recreate what was deleted', async () => {
    await cli.run('create-version shop --artifact app=1.0.0');
    await cli.run('promote shop dev 1.0.0 --wait');
    await cli.edit(
      'shop',
      /- name: dev/,
      '- name: dev\n      conditions: [{ type: Healthy, uses: simulated }]\n      healthy: [Healthy]',
    );
    await until(async () =>
      (await cli.run('why shop dev')).stdout.includes('again to recreate'),
    );
    const { stdout } = await cli.run('why shop dev');
    expect(stdout).toMatch(
      /What changed in dev, newest first:\n.* UTC {2}! Check Healthy failed\n/,
    );
    expect(stdout).toMatch(/ UTC {2}Release of 1\.0\.0 by /);
    expect(stdout).toContain('  Note: No history of deployments');
    expect(stdout).toMatch(
      /Reasons against a rollback:\n[^]* {2}A resource was deleted\./,
    );
    const json = JSON.parse((await cli.run('why shop dev --json')).stdout);
    expect(json.stages[0].investigation.changes).toMatchObject([
      { kind: 'failure' },
      { kind: 'release' },
    ]);
    await cli.run('promote shop dev 1.0.0');

    expect(await cli.promotions('shop', 'dev')).toHaveLength(2);
  });
});

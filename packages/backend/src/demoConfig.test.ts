import { Config, readDurationFromConfig } from '@backstage/config';
import { ConfigSources } from '@backstage/config-loader';
import { resolve } from 'node:path';

const BASE = 'app-config.yaml';
const DEMO = 'demo/app-config.demo.yaml';
const DURATION_UNIT = /^(milliseconds|seconds|minutes|hours|days|weeks)$/;

/** Loads files as the backend loads its `--config` arguments. */
async function load(...files: string[]): Promise<Config> {
  const config = await ConfigSources.toConfig(
    ConfigSources.defaultForTargets({
      targets: files.map(file => ({
        type: 'path',
        target: resolve(__dirname, '../../..', file),
      })),
      watch: false,
    }),
  );
  config.close();
  return config;
}

function durationKeys(value: unknown, path: string[] = []): string[] {
  if (typeof value !== 'object' || !value || Array.isArray(value)) {
    return [];
  }
  return Object.entries(value).flatMap(([key, child]) =>
    DURATION_UNIT.test(key)
      ? [path.join('.')]
      : durationKeys(child, [...path, key]),
  );
}

describe('demo configuration', () => {
  it('refreshes the catalog every 15 seconds', async () => {
    const config = await load(BASE, DEMO);
    expect(
      readDurationFromConfig(config, { key: 'catalog.processingInterval' }),
    ).toEqual({ seconds: 15 });
  });

  // Backstage merges durations unit by unit, so two files would add up.
  it('sets each duration in only one file', async () => {
    const base = await load(BASE);
    const keys = durationKeys((await load(DEMO)).get());
    expect(keys).toContain('promotions.discovery.interval');
    expect(keys.filter(key => base.has(key))).toEqual([]);
  });
});

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { documentedRegistry } from '../docs/lib/registry';

const PLUGINS = join(__dirname, '../../plugins');
const CORE = [
  'promotions',
  'promotions-backend',
  'promotions-common',
  'promotions-node',
];

/** Tests, strategies and validation, and the built-in runners. */
const MAY_NAME_STEPS =
  /\.test\.|[tT]estUtils|^promotions-common\/src\/document\/|^promotions-backend\/src\/execution\/steps\//;

/** The engine's own waits, and names that are also ordinary words. */
const EXEMPT = /^wait-for-|^[a-z]+$/;

it('the core reads what a step declares, instead of naming it', async () => {
  const names = [...(await documentedRegistry()).steps.keys()].filter(
    name => !EXEMPT.test(name),
  );
  expect(names).toContain('oci-copy');
  const literal = new RegExp(`['"](${names.join('|')})['"]`, 'g');
  const found = CORE.flatMap(name =>
    readdirSync(join(PLUGINS, name, 'src'), {
      recursive: true,
      encoding: 'utf8',
    }).map(file => `${name}/src/${file}`),
  )
    .filter(file => /\.tsx?$/.test(file) && !MAY_NAME_STEPS.test(file))
    .flatMap(file =>
      (readFileSync(join(PLUGINS, file), 'utf8').match(literal) ?? []).map(
        name => `${file}: ${name}`,
      ),
    );
  expect(found).toEqual([]);
});

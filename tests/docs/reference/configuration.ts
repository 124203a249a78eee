import { loadConfigSchema } from '@backstage/config-loader';
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../lib/pages';
import { descriptionOf, Field, fieldsOf, fieldTable, Schema } from './fields';
import { paragraphs } from './markdown';
import { ReferencePage } from './regions';

/** Generates the configuration page from the `config.d.ts` of every plugin. */
export async function configurationPage(): Promise<ReferencePage> {
  const loaded = await loadConfigSchema({
    dependencies: [],
    excludePackageDependencies: true,
    packagePaths: fs
      .globSync('plugins/*/config.d.ts', { cwd: ROOT })
      .map(file => path.join(ROOT, path.dirname(file), 'package.json')),
  });
  const { schemas } = loaded.serialize() as unknown as {
    schemas: Array<{ packageName: string; value: Schema }>;
  };
  const sections = schemas
    .flatMap(({ packageName, value }) => sectionsOf(packageName, value))
    .sort((a, b) => a.key.localeCompare(b.key, 'en'));
  return {
    file: 'configuration.md',
    title: 'Configuration',
    regions: { keys: paragraphs(...sections.map(({ text }) => text)) },
  };
}

/** Returns one section for each key directly below the plugin's namespace. */
function sectionsOf(packageName: string, root: Schema) {
  const fields = fieldsOf(root);
  const isSection = ({ key }: Field) =>
    /^promotions\.\w+$|^permission\.promotions$|^search\.collators\.\w+$/.test(
      key,
    );
  return fields.filter(isSection).map(section => {
    const { key } = section;
    const name = key.replace(/^promotions\./, '');
    const nested = fieldsOf({ properties: { [name]: section.schema } }, root);
    const text = paragraphs(
      `## ${key}`,
      nested.length > 1 ? descriptionOf(section.schema) : '',
      packageName.includes('-module-') ? `Requires \`${packageName}\`.` : '',
      fieldTable(nested.length > 1 ? nested.slice(1) : nested),
    );
    return { key, text };
  });
}

import { planDefinition } from '@promotions/backstage-plugin-promotions-common/internal';
import { Pipeline } from '@promotions/backstage-plugin-promotions-common';
import { documentedRegistry } from '../docs/lib/registry';
import {
  checkConfig,
  loadDocumentedConfigSchema,
  pipelineOf,
} from '../docs/lib/yaml';
import { Documents } from './lib/documents';
import { findLostData } from './lib/lostData';
import { readReleased, releases } from './lib/stored';

jest.setTimeout(120_000);

const parsed = new Map<string, Pipeline>();

/** Parses each text once, because most documents are the same in several releases. */
function parse(text: string, registry: Parameters<typeof pipelineOf>[1]) {
  if (!parsed.has(text)) {
    parsed.set(text, pipelineOf(text, registry));
  }
  return parsed.get(text)!;
}

describe.each(releases())('documents written for %s', release => {
  const { pipelines, configurations }: Documents = JSON.parse(
    readReleased(release, 'documents.json'),
  );

  it('parse to the same pipelines', async () => {
    const registry = await documentedRegistry();

    const changed = pipelines.flatMap(({ name, text, pipeline }) =>
      findLostData(pipeline, toJson(parse(text, registry)), name),
    );

    expect(pipelines.length).toBeGreaterThan(0);
    expect(changed).toEqual([]);
  });

  it('keep the plans that approvals and requests are bound to', async () => {
    const registry = await documentedRegistry();
    const digestsOf = ({ stages }: Pipeline) =>
      stages.map(stage => planDefinition(stage).digest);

    expect(pipelines.some(({ text }) => /strategy: commit/.test(text))).toBe(
      true,
    );
    for (const { name, text, pipeline } of pipelines) {
      expect([name, digestsOf(parse(text, registry))]).toEqual([
        name,
        digestsOf(pipeline as Pipeline),
      ]);
    }
  });

  it('are valid configuration', async () => {
    const schema = await loadDocumentedConfigSchema();
    const registry = await documentedRegistry();

    expect(configurations.length).toBeGreaterThan(0);
    for (const { text } of configurations) {
      expect(() => checkConfig(text, schema, registry)).not.toThrow();
    }
  });
});

function toJson(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value));
}

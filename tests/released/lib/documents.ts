import {
  parsePipelineDocument,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { Registry } from '@promotions/backstage-plugin-promotions-backend/internal';
import { readPages, ROOT } from '../../docs/lib/pages';
import { asDocument } from '../../docs/lib/yaml';

/** The documents that were valid for a release. */
export interface Documents {
  /** Pipeline documents, and how the release parsed them. */
  pipelines: Array<{ name: string; text: string; pipeline: Pipeline }>;
  /** Blocks of `app-config.yaml`. */
  configurations: Array<{ name: string; text: string }>;
}

/** Reads the current documents from the documentation and the demo. */
export function readDocuments(registry: Registry): Documents {
  const blocks = readPages()
    .flatMap(page => page.blocks)
    .filter(({ language }) => language === 'yaml')
    .map(({ page, line, text }) => ({ name: `${page}:${line}`, text }));
  const demo = fs
    .globSync('demo/components/**/promotions.yaml', { cwd: ROOT })
    .sort()
    .map(name => ({
      name,
      text: fs.readFileSync(path.join(ROOT, name), 'utf8'),
    }));
  return {
    pipelines: [...blocks, ...demo].flatMap(({ name, text }) => {
      const document = asDocument(text);
      const { pipelines = [] } = document
        ? parsePipelineDocument(document, registry)
        : {};
      return pipelines.map(pipeline => ({ name, text: document!, pipeline }));
    }),
    configurations: blocks.filter(({ text }) => {
      const value = parse(text);
      return value && typeof value === 'object' && 'promotions' in value;
    }),
  };
}

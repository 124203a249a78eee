import { PIPELINE_REF_ANNOTATION } from '@promotions/backstage-plugin-promotions-common';
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isMap, parseAllDocuments, YAMLMap } from 'yaml';
import { CliError } from '../exitCodes';
import { InputFile, readIfExists, readInputs } from '../generate/readInputs';
import { toYaml } from '../generate/toYaml';
import { Io } from '../io';
import { Request } from './model';

const CATALOG_FILE = 'catalog-info.yaml';
const DOCUMENT = 'promotions.yaml';
const DEFAULT_REFERENCE = 'dir:.';

/** Annotates the component in its catalog file, or writes a new file. */
export async function catalogFile(
  request: Request & { catalog?: string; output?: string },
  io: Io,
) {
  const { component, checkout, app, catalog, output = '.' } = request;
  const exists = (file: string) => existsSync(resolve(io.cwd, file));
  const usual = join(output, CATALOG_FILE);
  const separate = join(output, 'catalog', component, CATALOG_FILE);
  const inCheckout = checkout.manifests
    .ofKind('Component', 'backstage.io')
    .map(({ file }) => relative(io.cwd, resolve(checkout.root, file)));
  const files = [...app.catalogFiles, ...inCheckout, usual, separate];
  const inputs = catalog
    ? await readInputs([catalog], io)
    : await Promise.all(files.map(file => readIfExists(file, io)));
  const [found] = inputs.flatMap(
    it => (it && componentIn(it, component)) ?? [],
  );
  if (catalog && !found) {
    throw new CliError(
      'usage',
      `${catalog} has no Component named ${component}. Use the name from the catalog, or set --catalog to another file.`,
    );
  }
  const file = found?.file ?? (exists(usual) ? separate : usual);
  // The usual document may belong to another component in the same folder.
  const isTaken =
    exists(join(dirname(file), DOCUMENT)) &&
    found?.metadata.getIn(['annotations', PIPELINE_REF_ANNOTATION]) !==
      DEFAULT_REFERENCE;
  const name = isTaken ? `${component}.${DOCUMENT}` : DOCUMENT;
  const reference = isTaken ? `dir:./${name}` : DEFAULT_REFERENCE;
  return {
    file,
    text: found
      ? annotate(found, reference)
      : newCatalogFile(component, reference),
    isUpdate: Boolean(found),
    namespace: `${found?.metadata.get('namespace') ?? 'default'}`,
    document: join(dirname(file), name),
  };
}

interface ComponentFile extends InputFile {
  metadata: YAMLMap;
}

function componentIn(input: InputFile, name: string) {
  const metadata = parseAllDocuments(input.text)
    .find(
      document =>
        document.get('kind') === 'Component' &&
        document.getIn(['metadata', 'name']) === name,
    )
    ?.get('metadata');
  return isMap(metadata) ? { ...input, metadata } : undefined;
}

function newCatalogFile(name: string, reference: string): string {
  const annotations = { [PIPELINE_REF_ANNOTATION]: reference };
  return toYaml(
    {
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: { name, annotations },
      spec: { type: 'service', lifecycle: 'production', owner: 'unknown' },
    },
    [],
  );
}

/** Adds the annotation to a component, and changes no other line. */
function annotate(
  { file, text, metadata }: ComponentFile,
  reference: string,
): string {
  const annotations = metadata.get('annotations');
  const line = `${PIPELINE_REF_ANNOTATION}: ${reference}`;
  const current =
    isMap(annotations) && annotations.get(PIPELINE_REF_ANNOTATION);
  if (current === reference) {
    return text;
  }
  const parent = metadata.has('annotations') ? annotations : metadata;
  if (current || !isMap(parent) || parent.flow) {
    const name = metadata.get('name');
    throw new CliError(
      'usage',
      `Cannot annotate ${name} in ${file}. Set the annotation \`${line}\` there, and run the command again.`,
    );
  }
  const start = parent.range![0];
  const indent = text.slice(text.lastIndexOf('\n', start) + 1, start);
  const lines = parent === metadata ? ['annotations:', `  ${line}`] : [line];
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  const added = lines.map(item => `${item}${lineBreak}${indent}`).join('');
  return text.slice(0, start) + added + text.slice(start);
}

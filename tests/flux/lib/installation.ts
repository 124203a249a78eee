import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { Manifest } from './Manifest';

const CONTROLLERS = ['source', 'kustomize', 'helm', 'notification'] as const;
const HELP =
  "Set PROMOTIONS_FLUX_DIR to a folder with Flux's four controllers and their CRDs. See docs/contributing/testing.md.";

export type Controller = (typeof CONTROLLERS)[number];

export interface Installation {
  folder: string;
  definitions: Manifest[];
}

/** @throws Error if the folder lacks a controller or its CRDs */
export function readInstallation(folder: string | undefined): Installation {
  if (!folder || !existsSync(folder)) {
    throw new Error(`Flux was not found. ${HELP}`);
  }
  const definitions = readdirSync(folder)
    .filter(file => /\.ya?ml$/.test(file))
    .flatMap(file =>
      parseAllDocuments(readFileSync(join(folder, file), 'utf8')),
    )
    .map((document): Manifest => document.toJS() ?? {})
    .filter(({ kind }) => kind === 'CustomResourceDefinition');
  const missing = [
    ...CONTROLLERS.map(name => `${name}-controller`).filter(
      file => !existsSync(join(folder, file)),
    ),
    ...CONTROLLERS.map(name => `${name}.toolkit.fluxcd.io`)
      .filter(
        group => !definitions.some(it => it.metadata.name.endsWith(group)),
      )
      .map(group => `the CRDs of ${group}`),
  ];
  if (missing.length > 0) {
    throw new Error(`${folder} lacks ${missing.join(', ')}. ${HELP}`);
  }
  return { folder: resolve(folder), definitions };
}

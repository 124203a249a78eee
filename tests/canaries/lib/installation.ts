import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';

export const DEFINITIONS = {
  apiVersion: 'apiextensions.k8s.io/v1',
  plural: 'customresourcedefinitions',
};

/** @throws Error if the folder lacks the controller or its CRDs */
export function readInstallation(folder = '') {
  const controller = resolve(folder, 'rollouts-controller');
  const files = folder && existsSync(controller) ? readdirSync(folder) : [];
  const definitions = files
    .filter(file => /\.ya?ml$/.test(file))
    .flatMap(file =>
      parseAllDocuments(readFileSync(join(folder, file), 'utf8')),
    )
    .map((document): { kind?: string } => document.toJS() ?? {})
    .filter(({ kind }) => kind === 'CustomResourceDefinition');
  if (definitions.length === 0) {
    throw new Error(
      'Argo Rollouts was not found. Set PROMOTIONS_ROLLOUTS_DIR to a folder with rollouts-controller and its CRDs. See docs/contributing/testing.md.',
    );
  }
  return { controller, definitions };
}

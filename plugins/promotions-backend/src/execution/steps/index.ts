import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { composeOutputRunner } from './compose-output/composeOutput';
import { copyRunner } from './copy/copy';
import { deleteRunner } from './delete/delete';
import { failRunner } from './fail/fail';
import { fileWriteRunner } from './file-write/fileWrite';
import { formatUpdateRunners } from './formats/formatUpdate';
import { httpRunner } from './http/http';
import { jsonParseRunner } from './json-parse/jsonParse';
import { jsonUpdateRunner } from './json-update/jsonUpdate';
import { kustomizeSetImageRunner } from './kustomize-set-image/kustomizeSetImage';
import { tomlParseRunner } from './toml-parse/tomlParse';
import { waitRunner } from './wait/wait';
import { yamlMergeRunner } from './yaml-merge/yamlMerge';
import { yamlParseRunner } from './yaml-parse/yamlParse';
import { yamlUpdateRunner } from './yaml-update/yamlUpdate';

/** Built-in steps that a module may replace with its own. */
export const replaceableSteps: StepRunner[] = [
  ...formatUpdateRunners,
  tomlParseRunner,
];

/** Steps that are available without a module. */
export const builtInSteps: StepRunner[] = [
  composeOutputRunner,
  copyRunner,
  deleteRunner,
  failRunner,
  fileWriteRunner,
  ...formatUpdateRunners,
  httpRunner,
  jsonParseRunner,
  jsonUpdateRunner,
  kustomizeSetImageRunner,
  tomlParseRunner,
  waitRunner,
  yamlMergeRunner,
  yamlParseRunner,
  yamlUpdateRunner,
];

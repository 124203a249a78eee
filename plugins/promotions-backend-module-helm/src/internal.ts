/**
 * The factories of the steps and sources, from which the command line takes
 * their schemas, and the code with which it renders offline. This entry point is not published.
 *
 * @packageDocumentation
 */
import { Config } from '@backstage/config';
import { readProgramOptions } from './programs/options';
import { createHelmTemplateRunner } from './steps/helmTemplate';
import { createHelmUpdateChartRunner } from './steps/helmUpdateChart';
import { createKustomizeBuildRunner } from './steps/kustomizeBuild';

/** @internal */
export { KustomizationCopy } from './kustomize/KustomizationCopy';
/** @internal */
export { KustomizationError } from './kustomize/KustomizationError';
/** @internal */
export { isolatedEnvironment } from './programs/environment';

/** @internal */
export const helmFactories = {
  steps: [
    createHelmTemplateRunner,
    createHelmUpdateChartRunner,
    createKustomizeBuildRunner,
  ],
};

/** @internal */
export const helmConfigReaders = [
  (config: Config) => readProgramOptions(config, 'helm'),
  (config: Config) => readProgramOptions(config, 'kustomize'),
];

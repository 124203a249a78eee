import { PromotionDocument } from './schema/promotion';
import { StepDocument } from './schema/steps';
import { updateStep } from './updateStep';

/** Directories of the source and of the stage branch. */
const SOURCE = 'src';
export const RENDERED = 'out';

/** ID of the step that clones the source. */
export const CLONE_SOURCE = 'clone-source';

/** Whether a `git-clone` step checks out the version's source, and not a branch's head. */
export function isSourceClone(id: string, config: { fromFreight?: unknown }) {
  return id.split('@')[0] === CLONE_SOURCE || Boolean(config.fromFreight);
}

/**
 * The steps of the `render` strategy that replace the files of the stage
 * branch. The document may still be invalid, so no value is trusted to have its
 * type.
 */
export function renderSteps(
  promotion: PromotionDocument,
  branch: string,
): StepDocument[] {
  const { repository, update, keep } = promotion;
  const { repository: url = repository, ...revision } = {
    ...promotion.source,
  };
  const isNamed = Object.keys(revision).length > 0;
  return [
    {
      uses: 'git-clone',
      id: CLONE_SOURCE,
      with: {
        url,
        ...(isNamed ? revision : { fromFreight: true }),
        path: SOURCE,
      },
    },
    {
      uses: 'git-clone',
      id: 'clone',
      with: { url: repository, branch, create: true, path: RENDERED },
    },
    {
      uses: 'git-clear',
      id: 'clear',
      with: { path: RENDERED, ...(keep && { keep }) },
    },
    ...(update ? [withPathInSource(updateStep(promotion))] : []),
    ...helmSteps(promotion),
    ...kustomizeSteps(promotion),
  ];
}

function helmSteps({ helm }: PromotionDocument): StepDocument[] {
  if (!helm) {
    return [];
  }
  const { path, valuesFiles } = helm;
  return [
    {
      uses: 'helm-template',
      id: 'helm',
      with: {
        releaseName: '${{ pipeline.name }}',
        ...helm,
        path: inSource(path),
        ...(Array.isArray(valuesFiles) && {
          valuesFiles: valuesFiles.map(inSource),
        }),
        ...outputOf(helm),
      },
    },
  ];
}

function kustomizeSteps({ kustomize }: PromotionDocument): StepDocument[] {
  if (!kustomize) {
    return [];
  }
  const { images, ...options } = kustomize;
  const path = inSource(kustomize.path);
  return [
    ...(images
      ? [
          {
            uses: 'kustomize-set-image',
            id: 'set-image',
            with: { path, images },
          },
        ]
      : []),
    {
      uses: 'kustomize-build',
      id: 'kustomize',
      with: { ...options, path, ...outputOf(kustomize) },
    },
  ];
}

/** One file per resource, unless the document names an output. */
function outputOf({ outPath, outLayout = 'flat' }: Record<string, unknown>) {
  return outPath === undefined
    ? { outPath: RENDERED, outLayout }
    : { outPath: inDirectory(RENDERED, outPath) };
}

function withPathInSource(step: StepDocument): StepDocument {
  return { ...step, with: { ...step.with, path: inSource(step.with?.path) } };
}

function inSource(path: unknown) {
  return inDirectory(SOURCE, path);
}

function inDirectory(directory: string, path: unknown) {
  return typeof path === 'string' ? `${directory}/${path}` : path;
}

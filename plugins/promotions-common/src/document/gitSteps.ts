/**
 * The steps of the git workflow that the strategies generate, by role. Stored
 * promotions and the frontend identify them by name, without their runners.
 * Anything else about a step belongs in its `StepDeclarations`.
 */
export const GIT_STEP = {
  clone: 'git-clone',
  commit: 'git-commit',
  tag: 'git-tag',
  push: 'git-push',
  openRequest: 'git-open-pr',
  waitForMerge: 'git-wait-for-pr',
  merge: 'git-merge-pr',
};

/** The step of the `kustomize` key, which sets the version's images by default. */
export const SET_IMAGE_STEP = 'kustomize-set-image';

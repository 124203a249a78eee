import { STORED_NOTIFICATION, storedTitle } from './effectiveConfig';
import { Path } from './path';
import { RENDERED, renderSteps } from './renderSteps';
import { PromotionDocument } from './schema/promotion';
import { MERGE_KEYS, PULL_REQUEST_KEYS } from './schema/pullRequests';
import { StepDocument } from './schema/steps';
import { updateStep } from './updateStep';

const DEFAULT_BRANCH = 'main';
const ALIAS = '${{ freight.alias }}';
/** Skips the pull request if the commit changed nothing. */
const CHANGED = 'success() && outputs.commit.changed';

/**
 * Expands the `strategy` of a promotion into ordinary steps. Returns none
 * without a strategy. Those of `external` never run: see `Stage.external`.
 */
export function strategySteps(promotion: PromotionDocument): StepDocument[] {
  return promotion.strategy
    ? [...changeSteps(promotion), ...syncSteps(promotion)]
    : [];
}

function changeSteps(promotion: PromotionDocument): StepDocument[] {
  switch (promotion.strategy) {
    case 'commit':
      return [...commitSteps(promotion), { uses: 'git-push', id: 'push' }];
    case 'external':
      return (promotion.update ?? promotion.kustomize)
        ? changeSteps({ ...promotion, strategy: 'commit' })
        : [];
    case 'pull-request':
      return pullRequestSteps(promotion);
    case 'notification':
      return [notifyStep(promotion)];
    case 'render':
      return stageBranchSteps(promotion);
    default:
      return [];
  }
}

/** The step also registers the health check that reports the deployment. */
function syncSteps({ argocd, flux }: PromotionDocument): StepDocument[] {
  // Drop `revisionFrom`, which only an external stage uses. A document may keep
  // it, so that the stage can be made external again later.
  const {
    timeout,
    revisionFrom: _,
    ...object
  } = { revisionFrom: undefined, ...(argocd ?? flux) };
  const limits = timeout !== undefined && { retry: { timeout } };
  if (argocd) {
    const config = { namespace: 'argocd', ...object };
    return [{ uses: 'argocd-sync', id: 'sync', with: config, ...limits }];
  }
  const config = { namespace: 'flux-system', kind: 'Kustomization', ...object };
  return flux
    ? [{ uses: 'flux-reconcile', id: 'reconcile', with: config, ...limits }]
    : [];
}

function commitSteps(promotion: PromotionDocument): StepDocument[] {
  const {
    repository,
    branch = DEFAULT_BRANCH,
    update,
    kustomize,
    message,
  } = promotion;
  return [
    { uses: 'git-clone', id: 'clone', with: { url: repository, branch } },
    ...(update ? [updateStep(promotion)] : []),
    ...(kustomize
      ? [
          {
            uses: 'kustomize-set-image',
            id: 'set-image',
            with: { ...kustomize },
          },
        ]
      : []),
    {
      uses: 'git-commit',
      id: 'commit',
      with: { message: message ?? storedTitle(promotion.forEachTarget) },
    },
  ];
}

function pullRequestSteps(promotion: PromotionDocument): StepDocument[] {
  const { branch = DEFAULT_BRANCH, message } = promotion;
  // One branch per promotion, so that leftovers of an earlier promotion of the
  // same freight are not reused.
  const source = `promotions/\${{ pipeline.name }}/${destination(
    promotion,
  )}/${ALIAS}-\${{ promotion.id }}`;
  return [
    ...commitSteps(promotion),
    { uses: 'git-push', id: 'push', with: { targetBranch: source } },
    ...reviewSteps(promotion, {
      sourceBranch: source,
      targetBranch: branch,
      title: message ?? storedTitle(promotion.forEachTarget),
    }),
  ];
}

function stageBranchSteps(promotion: PromotionDocument): StepDocument[] {
  const { branch = `stage/${destination(promotion)}` } = promotion;
  const { message, pullRequest } = promotion;
  const path = RENDERED;
  return [
    ...renderSteps(promotion, branch),
    {
      uses: 'git-commit',
      id: 'commit',
      with: { path, ...optionsOf(promotion, ['message']) },
    },
    {
      uses: 'git-push',
      id: 'push',
      with: { path, ...(pullRequest && { generateTargetBranch: true }) },
    },
    ...(pullRequest
      ? reviewSteps(promotion, {
          targetBranch: branch,
          ...(message !== undefined && { title: message }),
        })
      : []),
  ];
}

/** Opens a pull request for the pushed branch, and waits for its merge. */
function reviewSteps(
  promotion: PromotionDocument,
  proposal: { sourceBranch?: string; targetBranch: string; title?: string },
): StepDocument[] {
  const { repository, merge } = promotion;
  const request = {
    repository,
    number: "${{ outputs['open-pr'].number }}",
  };
  return [
    {
      uses: 'git-open-pr',
      id: 'open-pr',
      if: CHANGED,
      with: {
        repository,
        ...proposal,
        ...optionsOf(promotion, PULL_REQUEST_KEYS),
      },
    },
    ...(merge
      ? [
          {
            uses: 'git-merge-pr',
            id: 'merge-pr',
            if: CHANGED,
            // Never auto-merge commits that someone else pushed to the branch.
            with: {
              ...request,
              commit: '${{ outputs.push.commit }}',
              ...optionsOf(promotion, MERGE_KEYS),
            },
          },
        ]
      : []),
    { uses: 'git-wait-for-pr', id: 'wait-for-pr', if: CHANGED, with: request },
  ];
}

/** The keys that are set, which a step takes under the same name. */
function optionsOf(
  promotion: PromotionDocument,
  keys: ReadonlyArray<keyof PromotionDocument>,
) {
  return Object.fromEntries(
    keys.flatMap(key =>
      promotion[key] === undefined ? [] : [[key, promotion[key]]],
    ),
  );
}

function samePaths(keys: readonly string[]): Record<string, Path> {
  return Object.fromEntries(keys.map(key => [key, [key]]));
}

function notifyStep({ message, to }: PromotionDocument): StepDocument {
  return {
    uses: 'notify',
    id: 'notify',
    with: {
      message: message ?? STORED_NOTIFICATION,
      ...(to !== undefined && { to: [to].flat() }),
    },
  };
}

/** The keys of `promotion` that become the configuration of a step. */
const FIELDS: Record<string, Record<string, Path>> = {
  clone: { url: ['repository'], branch: ['branch'] },
  'clone-source': { '*': ['source'], url: ['source', 'repository'] },
  clear: { keep: ['keep'] },
  helm: { '*': ['helm'] },
  'set-image': { '*': ['kustomize'] },
  kustomize: { '*': ['kustomize'] },
  update: { '*': ['update'] },
  sync: { '*': ['argocd'] },
  reconcile: { '*': ['flux'] },
  commit: { message: ['message'] },
  'open-pr': {
    repository: ['repository'],
    targetBranch: ['branch'],
    title: ['message'],
    ...samePaths(PULL_REQUEST_KEYS),
  },
  'merge-pr': { repository: ['repository'], ...samePaths(MERGE_KEYS) },
  'wait-for-pr': { repository: ['repository'] },
  notify: { message: ['message'], to: ['to'] },
};

/**
 * Maps a path in a generated step to the strategy field to report errors at.
 *
 * @param path - relative to the step
 * @returns the path relative to `promotion`
 */
export function strategyErrorPath(step: string | undefined, path: Path): Path {
  const fields = FIELDS[step ?? ''] ?? {};
  const [first, key, ...rest] = path;
  if (first === 'with' && typeof key === 'string') {
    const whole = fields['*'];
    if (Object.hasOwn(fields, key) && key !== '*') {
      return [...fields[key], ...rest];
    }
    if (whole) {
      return [...whole, key, ...rest];
    }
  }
  return first === 'with' && fields['*'] ? fields['*'] : ['strategy'];
}

/** Template for the stage name, plus the target name with `forEachTarget`. */
function destination({ forEachTarget }: PromotionDocument): string {
  return forEachTarget
    ? '${{ stage.name }}/${{ target.name }}'
    : '${{ stage.name }}';
}

import { repositoryKey } from '../../../lib/forges';
import { pathSegments } from '../../../lib/pathSegments';
import { Cursor } from '../../Cursor';
import { Report } from '../../Report';
import { PULL_REQUEST_KEYS } from '../../schema/pullRequests';
import { formatValue } from '../../../lib/suggest';

const USUAL_DEFAULT_BRANCHES = ['main', 'master'];

/** Checks the keys of the `render` strategy that depend on each other. */
export function checkRender(promotion: Cursor, report: Report) {
  const helm = promotion.get('helm');
  const kustomize = promotion.get('kustomize');
  if (helm.exists && kustomize.exists) {
    report.add(
      kustomize.path,
      '`helm` and `kustomize` cannot be used together. Remove one of the two.',
      'key',
    );
  } else if (!helm.exists && !kustomize.exists) {
    report.add(
      promotion.get('strategy').path,
      'Strategy `render` requires the key `helm` or `kustomize`.',
    );
  }
  for (const key of ['merge', ...PULL_REQUEST_KEYS]) {
    const { exists, path } = promotion.get(key);
    if (exists && promotion.get('pullRequest').value !== true) {
      report.add(
        path,
        `${formatValue(
          key,
        )} applies only with \`pullRequest: true\`. Add that, or remove it.`,
        'key',
      );
    }
  }
  if (replacesSource(promotion)) {
    report.add(
      promotion.get('branch').path,
      'Rendering to this branch would delete the source. Use a separate branch for the stage, set `outPath` to a separate directory, or set `source.branch`.',
    );
  }
  if (targetsShareBranch(promotion)) {
    report.add(
      promotion.get('branch').path,
      "The targets would delete each other's files. Add `${{ target.name }}` to the branch or to `outPath`.",
    );
  }
}

/** Returns a path of the renderer, with a trailing slash. Empty for the root. */
function rendererPath(promotion: Cursor, key: 'path' | 'outPath') {
  const helm = promotion.get('helm');
  const renderer = helm.exists ? helm : promotion.get('kustomize');
  return pathSegments(renderer.get(key).text ?? '')
    .map(name => `${name}/`)
    .join('');
}

function targetsShareBranch(promotion: Cursor): boolean {
  const branch = promotion.get('branch').text;
  const outPath = rendererPath(promotion, 'outPath');
  const destination = [promotion.get('repository').text, branch, outPath];
  return (
    promotion.get('forEachTarget').value === true &&
    branch !== undefined &&
    // Variables can depend on the target.
    !/\$\{\{.*\b(target|vars)\b/s.test(destination.join(' '))
  );
}

function replacesSource(promotion: Cursor): boolean {
  const source = promotion.get('source');
  const url = promotion.get('repository').text ?? '';
  const sourceUrl = source.get('repository').text ?? url;
  const sourceBranch = source.get('branch').text;
  const outPath = rendererPath(promotion, 'outPath');
  const path = rendererPath(promotion, 'path');
  return (
    (path.startsWith(outPath) || outPath.startsWith(path)) &&
    repositoryKey(sourceUrl) === repositoryKey(url) &&
    (sourceBranch ? [sourceBranch] : USUAL_DEFAULT_BRANCHES).some(
      name => name === promotion.get('branch').text,
    )
  );
}

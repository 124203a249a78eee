import { FULL_COMMIT_HASH } from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import { Application } from '../argocd/application';
import { GitSource } from './inventory';

/**
 * Returns the folder in git that an Application deploys. Undefined if a commit there
 * would not change the version, or if the Application has several sources.
 */
export function findGitSource({
  spec,
  status,
}: Application): GitSource | undefined {
  // Argo CD ignores `source` if there are `sources`.
  const [source, another] = spec?.sources?.length
    ? spec.sources
    : [spec?.source];
  const { repoURL = '', path, targetRevision, kustomize } = source ?? {};
  const url = URL.canParse(repoURL) ? new URL(repoURL) : undefined;
  if (
    !url ||
    !['http:', 'https:'].includes(url.protocol) ||
    !path ||
    another ||
    FULL_COMMIT_HASH.test(targetRevision ?? '') ||
    kustomize?.images?.length ||
    // A document would evaluate it as an expression.
    `${path} ${targetRevision}`.includes('${{')
  ) {
    return undefined;
  }
  const type = status?.sourceTypes?.at(0) ?? status?.sourceType;
  const branch = targetRevision?.replace(/^refs\/heads\//, '');
  return {
    // Credentials can be in the user information or the query.
    repository: `${url.origin}${url.pathname}`,
    path: posix.join('.', path, '.').replace(/\/$/, ''),
    ...(branch && branch !== 'HEAD' && { branch }),
    ...((type === 'Kustomize' || type === 'Helm') && { tool: type }),
  };
}

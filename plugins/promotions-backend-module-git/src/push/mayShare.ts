import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Push } from './send';

const CI_CONFIGURATIONS = [
  '.github/workflows',
  '.gitea/workflows',
  '.forgejo/workflows',
  '.gitlab-ci.yml',
  'azure-pipelines.yml',
  'bitbucket-pipelines.yml',
  'Jenkinsfile',
  '.circleci',
  '.buildkite',
  '.tekton',
  '.drone.yml',
  '.woodpecker',
  '.woodpecker.yml',
  '.woodpecker.yaml',
];

/** A step, task, gate or condition that reads the CI results of a commit. */
const CHECKS = '"uses":"commit-status"';

/**
 * Whether the commits may share a push. A forge runs CI only for the last commit
 * of a push, so by default they do only if nothing indicates that CI is in use.
 */
export function mayShare({ repository, context }: Push): boolean {
  return (
    context.config.batch ??
    !(
      CI_CONFIGURATIONS.some(path =>
        existsSync(join(repository.directory, path)),
      ) || JSON.stringify(context.stage).includes(CHECKS)
    )
  );
}

import { git, Repositories } from '@promotions/testkit/git';
import { ImageRepository } from '@promotions/testkit/registry';
import { cloneUrl } from '../components';

/**
 * Builds and pushes the image of a commit, as CI would, unless it already
 * exists.
 */
export async function pushImage(
  gitUrl: string,
  {
    component,
    version,
    commit,
  }: { component: string; version: string; commit: string },
): Promise<void> {
  const repository = new ImageRepository(`${gitUrl}/v2/images/${component}`);
  if (!(await repository.has(version))) {
    await repository.image(version, {
      labels: {
        'org.opencontainers.image.source': cloneUrl(gitUrl, component),
        'org.opencontainers.image.revision': commit,
        'org.opencontainers.image.version': version,
      },
    });
  }
}

/** Pushes the image for the head of the main branch. */
export async function pushNewestImage(
  gitUrl: string,
  repositories: Repositories,
  component: string,
): Promise<void> {
  const call = { cwd: repositories.directory(component) };
  const commit = (await git(['rev-parse', 'main'], call)).trim();
  const version = (
    await git(['show', `${commit}:src/version.txt`], call)
  ).trim();
  await pushImage(gitUrl, { component, version, commit });
}

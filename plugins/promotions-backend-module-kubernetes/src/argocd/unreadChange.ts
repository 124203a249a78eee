import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { minimatch } from 'minimatch';
import { posix } from 'node:path';
import { isPinned } from '../gitops/promoted';
import { Application, Source, sourcesOf } from './application';
import { imageName } from './update';

type Push = ReturnType<NonNullable<StepContext<unknown>['declaredPushes']>>[0];

const CHART_PARTS = ['Chart.yaml', 'values.yaml', 'templates', 'charts'];

/**
 * Describes why an Application would probably not deploy what a promotion pushes.
 * Says nothing if it has no source in that repository, which it may read through a mirror.
 */
export function describeUnreadChange(
  { metadata, spec }: Application,
  push: Push,
): string | undefined {
  const name = `Application ${metadata.name}`;
  const all = sourcesOf(spec);
  const sources = all.filter(
    it => repositoryKey(it.repoURL) === repositoryKey(push.repository),
  );
  if (sources.length === 0) {
    return undefined;
  }
  const [branch] = sources.map(it => findOtherBranch(it, push));
  if (branch && sources.every(it => findOtherBranch(it, push))) {
    return `${name} follows ${branch}, but a promotion pushes to ${push.branch}. If that is a branch, set \`branch: ${branch}\`. Otherwise, set its targetRevision to ${push.branch}.`;
  }
  const [field] = push.fields;
  if (field && !push.fields.some(it => mayRead(sources, all, it.path))) {
    const valueFiles = listValueFiles(all).join(', ');
    const folder = sources.find(it => it.path)?.path ?? 'other files';
    return valueFiles
      ? `${name} reads its values from ${valueFiles}, but a promotion writes ${field.path}. Correct the path.`
      : `${name} deploys ${folder}, but a promotion writes ${field.path}. Correct the path, unless that folder includes the file.`;
  }
  const override = all.flatMap(it => listOverrides(it, push)).at(0);
  return (
    override &&
    `${name} overrides ${override} in its own source, so a commit changes nothing. Stop the tool that sets it, and commit the version that runs to ${field.path}. Only then remove the override, because the next sync deploys that file's version.`
  );
}

function findOtherBranch({ targetRevision: ref }: Source, { branch }: Push) {
  const followed = ref?.replace(/^refs\/heads\//, '');
  return branch &&
    ![branch, 'HEAD'].includes(followed ?? 'HEAD') &&
    !isPinned({ ref })
    ? followed
    : undefined;
}

/** A values file is relative to its source's folder, or else starts with `/` or `$<ref>/`. */
function listValueFiles(sources: Source[]): string[] {
  return sources.flatMap(({ path = '', helm }) =>
    (helm?.valueFiles ?? []).map(it =>
      /^[$/]/.test(it) ? it.replace(/^[^/]*\//, '') : posix.join(path, it),
    ),
  );
}

function mayRead(sources: Source[], all: Source[], file: string): boolean {
  const deployed = sources.flatMap(({ path, helm }) => {
    // A chart's folder often has the values files of all stages, and Helm reads only the listed ones.
    const parts = helm?.valueFiles?.length ? CHART_PARTS : ['.'];
    return path ? parts.map(part => posix.join(path, part)) : [];
  });
  return (
    deployed.some(path => !posix.relative(path, file).startsWith('..')) ||
    listValueFiles(all).some(pattern => minimatch(file, pattern))
  );
}

function listOverrides({ kustomize, helm }: Source, { fields }: Push) {
  const keys = fields.map(({ key = [] }) => key);
  return [
    ...(kustomize?.images ?? [])
      .map(imageName)
      .filter(it => keys.some(key => key.includes(`name=${it}`))),
    ...(helm?.parameters ?? [])
      .map(it => it.name)
      .filter(it => keys.some(key => key.join('.') === it)),
  ];
}

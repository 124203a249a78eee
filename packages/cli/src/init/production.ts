import { registryUrl } from '@promotions/backstage-plugin-promotions-common/engine';
import { isGrantableCluster } from '../generate/administration/grants';
import { Needs } from '../generate/Needs';
import { AppSettings } from './appSettings';
import { Controller } from './controllers';
import { environmentOf, PRODUCTION_RANK } from '../generate/environmentNames';
import { groupBy, nonEmpty, unique } from '../generate/lists';
import { otherRepositories } from './edits';
import { isInside, Manifest, textAt } from './Manifests';
import { Draft, PipelineStage } from './pipeline';
import { Repository } from './versionFields';

const DEFAULT_APPROVERS = ['group:default/release'];

export interface Protection {
  app: AppSettings;
  approvers?: string[];
  pullRequest?: boolean;
  /** Whether `approvers` replace those of an earlier run. */
  force?: boolean;
}

const fileOf = ({ fields: [field] }: PipelineStage) => field.path;
const pathsOf = ({ fields }: PipelineStage) => fields.map(({ path }) => path);

/** Protects the production stages with an environment and an approval. */
export function addProduction(
  draft: Draft,
  repository: Repository,
  protection: Protection,
  needs: Needs,
  guess: (text: string) => void,
): void {
  const production = draft.stages.filter(({ isProduction }) => isProduction);
  if (production.length === 0) {
    guess('No stage is production, so none needs an approval.');
    return;
  }
  const clusters = production
    .flatMap(({ object }) => object ?? [])
    .map(({ cluster, namespace, controller }) => ({
      cluster,
      namespace,
      names: [controller.name],
    }))
    .filter(isGrantableCluster)
    .map(({ cluster, namespace, names }) => ({
      cluster,
      namespaces: [namespace],
      names,
    }));
  const files = ownedFiles(production, draft, repository, guess);
  for (const { branches, paths = ['the whole repository'] } of files) {
    guess(
      `The environment ${protection.app.environment} owns ${paths.join(', ')}${
        branches ? ` on branch ${branches}` : ''
      }. Its rules apply to every pipeline that writes there.`,
    );
  }
  needs.add({
    type: 'environment',
    name: protection.app.environment,
    owns: {
      repositories: [...files, ...ownedRegistries(draft)],
      clusters: nonEmpty(clusters),
    },
  });
  addApproval(protection, needs, guess);
}

/** The policy applies to every pipeline, including those with wider grants. */
function addApproval(
  { app, approvers, pullRequest, force }: Protection,
  needs: Needs,
  guess: (text: string) => void,
): void {
  const { environment, approvalPolicy, managers = DEFAULT_APPROVERS } = app;
  const name = `${environment}-approval`;
  const isReplaced = approvalPolicy === name && approvers && force;
  if (approvalPolicy && !isReplaced) {
    guess(
      `The policy ${approvalPolicy} already names the approvers of ${environment}, and applies to this pipeline too. To change them, edit it.`,
    );
  } else if (pullRequest && !approvers) {
    guess(
      `The pull request is the only review in ${environment}, and an edit of the pipeline can remove it. To enforce an approval, set --approvers.`,
    );
  } else {
    const from = approvers ?? managers;
    needs.add({ type: 'approval', name, environment, from });
    guess(
      `${from.join(
        ' or ',
      )} approves the promotions of every pipeline to ${environment}.${
        approvers ? '' : ' To change that, set --approvers.'
      }`,
    );
  }
}

/** The image repositories that only production copies to. */
function ownedRegistries({ stages, artifact }: Draft) {
  const copies = (isProduction: boolean) =>
    stages
      .filter(stage => stage.isProduction === isProduction)
      .flatMap(stage => otherRepositories(stage, artifact));
  return unique(copies(true))
    .filter(image => !copies(false).includes(image))
    .map(image => ({ url: registryUrl(image), branches: ['*'] }));
}

/** The paths that deploy a stage, without the other components of a shared parent. */
function deployingPaths(stage: PipelineStage, { overlays }: Repository) {
  const [{ path, manifest }] = stage.fields;
  const overlayAt = (folder: string) =>
    overlays.find(it => it.folder === folder);
  const nameOf = (it?: Manifest) => textAt(it?.value, 'metadata', 'name');
  const isOwn = (it: Manifest) => nameOf(it) === nameOf(manifest);
  const readers = overlays.filter(
    it => manifest && it.manifests.includes(manifest),
  );
  const [inner] = readers.sort((a, b) => a.bases.length - b.bases.length);
  const own = overlayAt(path);
  const folders = own
    ? [path, ...own.bases]
    : [inner?.folder ?? [], inner?.bases ?? []]
        .flat()
        .filter(folder => overlayAt(folder)!.manifests.some(isOwn));
  const narrow = (folder: string, { kind }: Controller) => {
    const outer = overlayAt(folder);
    if (outer?.bases.includes((own ?? inner)?.folder)) {
      return outer.kustomization.file;
    }
    return kind === 'Kustomization' && isInside(path, folder) ? [] : folder;
  };
  return [
    ...folders,
    ...stage.controllers.flatMap(it => [
      ...it.folders.flatMap(folder => narrow(folder, it)),
      ...it.valueFiles,
      it.manifest.file,
    ]),
  ];
}

/** The branches and paths that production reads, and no other stage writes. */
function ownedFiles(
  production: PipelineStage[],
  { name, stages, checkout }: Draft,
  repository: Repository,
  guess: (text: string) => void,
) {
  const others = stages.filter(({ isProduction }) => !isProduction);
  const shared = production.find(stage =>
    others.some(
      other =>
        other.branch === stage.branch && isInside(fileOf(other), fileOf(stage)),
    ),
  );
  if (shared) {
    guess(
      `${shared.name} shares ${fileOf(
        shared,
      )} with an earlier stage, so that stage needs the approval too. Move production to a file of its own.`,
    );
  }
  // A stage that writes to a base or a chart also changes production.
  const otherPaths = [
    ...others.flatMap(pathsOf),
    ...repository.manifests.files.filter(
      file =>
        (environmentOf(file, name)?.rank ?? PRODUCTION_RANK) < PRODUCTION_RANK,
    ),
  ];
  const inputsOf = (stage: PipelineStage) =>
    deployingPaths(stage, repository).filter(
      path =>
        repository.manifests.files.some(file => isInside(file, path)) &&
        !otherPaths.some(other => isInside(other, path)),
    );
  return groupBy(production, ({ branch }) => branch).map(group => {
    const paths = unique(
      group.flatMap(stage => [...pathsOf(stage), ...inputsOf(stage)]),
    );
    const isOwnBranch = others.some(({ branch }) => branch !== group[0].branch);
    return {
      url: checkout.url,
      branches: isOwnBranch ? [group[0].branch] : undefined,
      paths: paths.includes('.')
        ? undefined
        : paths.filter(
            path =>
              !paths.some(other => other !== path && isInside(path, other)),
          ),
    };
  });
}

import { registryUrl } from '@promotions/backstage-plugin-promotions-common/engine';
import { isGrantableCluster } from '../generate/administration/grants';
import { Needs } from '../generate/Needs';
import { AppSettings } from './appSettings';
import { environmentOf, PRODUCTION_RANK } from '../generate/environmentNames';
import { groupBy, nonEmpty, unique } from '../generate/lists';
import { otherRepositories } from './edits';
import { isInside } from './Manifests';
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
  needs.add({
    type: 'environment',
    name: protection.app.environment,
    owns: {
      repositories: [
        ...ownedFiles(production, draft, repository, guess),
        ...ownedRegistries(draft),
      ],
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
    [
      ...repository.overlays
        .filter(
          ({ folder, manifests }) =>
            folder === fileOf(stage) ||
            (isInside(fileOf(stage), folder) &&
              manifests.some(it => it === stage.fields[0].manifest)),
        )
        .flatMap(({ folder, bases }) => [folder, ...bases]),
      ...stage.controllers.flatMap(it => [
        ...it.folders,
        ...it.valueFiles,
        it.manifest.file,
      ]),
    ].filter(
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

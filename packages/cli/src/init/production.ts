import { registryUrl } from '@promotions/backstage-plugin-promotions-common/internal';
import { isGrantableCluster } from '../generate/administration/grants';
import { Controller } from './controllers';
import { environmentOf, PRODUCTION_RANK } from '../generate/environmentNames';
import { nonEmpty, unique } from '../generate/lists';
import { otherRepositories } from './edits';
import { isInside, joinPath, listAt, nameIn, textAt } from './Manifests';
import { Checkout, Draft, PipelineStage, Place } from './model';
import { overlayAt } from './overlays';

const DEFAULT_APPROVERS = ['group:default/release'];

const pathsOf = ({ fields }: PipelineStage) => fields.map(({ path }) => path);

/**
 * Declares the environment of the stages before production. Without one, the
 * backend refuses their first push to a repository that has protected files.
 */
export function addEarlierEnvironment(draft: Draft): void {
  const { app, stages, checkout, needs } = draft;
  const earlier = stages.filter(({ isProduction }) => !isProduction);
  const repositories = toRepositories(earlier, stages, checkout, pathsOf);
  if (repositories.length > 0) {
    const name = app.earlierEnvironment;
    describeOwnership(name, repositories, draft);
    needs.add({ type: 'environment', name, owns: { repositories } });
  }
}

/** Protects the production stages with an environment and an approval. */
export function addProduction(draft: Draft): void {
  const { app, needs, guesses } = draft;
  const production = draft.stages.filter(({ isProduction }) => isProduction);
  if (production.length === 0) {
    guesses.add('No stage is production, so none needs an approval.');
    return;
  }
  const clusters = production
    .flatMap(({ object }) => object ?? [])
    .filter(it => isGrantableCluster({ ...it, names: [it.name] }))
    .map(({ cluster, namespace, name }) => ({
      cluster,
      namespaces: [namespace],
      names: [name],
    }));
  const files = ownedFiles(production, draft);
  describeOwnership(app.environment, files, draft);
  needs.add({
    type: 'environment',
    name: app.environment,
    owns: {
      repositories: [...files, ...ownedRegistries(draft)],
      clusters: nonEmpty(clusters),
    },
  });
  addApproval(draft);
  // A version can fail in an earlier stage days after it was approved or its pull
  // request was opened, so also require that it has no upstream failure.
  needs.add({
    type: 'requirements',
    name: `${app.environment}-upstream`,
    environment: app.environment,
    gates: [{ name: 'upstream-failures', noUpstreamFailure: true }],
  });
  guesses.add(
    `The policy ${app.environment}-upstream keeps a version of any pipeline out of ${app.environment} if it has failed in another stage, or an earlier stage is unhealthy with it.`,
  );
}

function describeOwnership(
  environment: string,
  repositories: ReturnType<typeof toRepositories>,
  { guesses }: Draft,
): void {
  for (const { branches, paths = ['the whole repository'] } of repositories) {
    const where = paths.join(', ') + (branches ? ` on branch ${branches}` : '');
    guesses.add(
      `The environment ${environment} owns ${where}. Its rules apply to every pipeline that writes there.`,
    );
  }
}

/**
 * Adds an approval policy for production, unless one exists or a pull request is the
 * review. It applies to every pipeline, including those with wider grants.
 */
function addApproval(draft: Draft): void {
  const { app, approvers, pullRequest, force, needs, guesses } = draft;
  const { environment, approvalPolicy, managers = DEFAULT_APPROVERS } = app;
  const name = `${environment}-approval`;
  const isReplaced = approvalPolicy === name && approvers && force;
  if (approvalPolicy && !isReplaced) {
    guesses.add(
      `The policy ${approvalPolicy} already names the approvers of ${environment}, and applies to this pipeline too. To change them, edit it.`,
    );
  } else if (pullRequest && !approvers) {
    guesses.add(
      `The pull request is the only review in ${environment}, and an edit of the pipeline can remove it. To enforce an approval, set --approvers.`,
    );
  } else {
    const from = approvers ?? managers;
    const gates = [{ name: 'approval', approval: { from } }];
    needs.add({ type: 'requirements', name, environment, gates });
    const who = from.join(' or ');
    const hint = approvers ? '' : ' To change that, set --approvers.';
    guesses.add(
      `${who} approves the promotions of every pipeline to ${environment}.${hint}`,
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

/** The paths that deploy a field's file, without the other components of a shared parent. */
function deployingPaths(
  field: Place,
  stage: PipelineStage,
  checkout: Checkout,
) {
  const { path, file, manifest, controllers } = field;
  const { overlays, manifests } = checkout;
  const readers = overlays.filter(
    it => manifest && it.manifests.includes(manifest),
  );
  const [inner] = readers.sort((a, b) => a.bases.length - b.bases.length);
  const own = overlayAt(path, overlays);
  // A patch builds on the objects that it names or targets.
  const names = [
    ...manifests.inFile(file).map(it => nameIn(it.value)),
    ...listAt(inner?.kustomization.value, 'patches')
      .filter(it => joinPath(inner.folder, textAt(it, 'path') ?? '') === file)
      .map(it => textAt(it, 'target', 'name')),
  ];
  const bases = (inner?.bases ?? [])
    .map(folder => overlayAt(folder, overlays)!)
    .filter(base =>
      base.manifests.some(it => names.includes(nameIn(it.value))),
    );
  const folders = [
    (own ?? inner)?.folder ?? [],
    own?.bases ?? bases.flatMap(it => [it.folder, ...it.bases]),
  ].flat();
  const narrow = (folder: string, { kind, isRecursive }: Controller) => {
    const outer = overlayAt(folder, overlays);
    if (outer?.bases.includes((own ?? inner)?.folder)) {
      return outer.kustomization.file;
    }
    const isShared =
      kind === 'Kustomization' || joinPath(path, '..') !== folder;
    return isRecursive && isShared && isInside(path, folder) ? [] : folder;
  };
  return [
    ...folders,
    ...stage.controllers
      .filter(it => controllers.includes(it))
      .flatMap(it => [
        ...it.folders.flatMap(folder => narrow(folder, it)),
        ...it.valueFiles,
        it.manifest.file,
      ]),
  ];
}

/** The branches and paths that production reads, and no other stage writes. */
function ownedFiles(production: PipelineStage[], draft: Draft) {
  const { name, stages, checkout, guesses } = draft;
  const others = stages.filter(({ isProduction }) => !isProduction);
  const shared = production.find(({ branch, fields: [{ path }] }) =>
    others.some(
      it => it.branch === branch && isInside(it.fields[0].path, path),
    ),
  );
  if (shared) {
    guesses.add(
      `${shared.name} shares ${shared.fields[0].path} with an earlier stage, so that stage needs the approval too. Move production to a file of its own.`,
    );
  }
  // A stage that writes to a base or a chart also changes production.
  const otherPaths = [
    ...others.flatMap(pathsOf),
    ...checkout.manifests.files.filter(
      file =>
        (environmentOf(file, name)?.rank ?? PRODUCTION_RANK) < PRODUCTION_RANK,
    ),
  ];
  const inputsOf = (stage: PipelineStage) =>
    stage.fields
      .flatMap(it => deployingPaths(it, stage, checkout))
      .filter(
        path =>
          checkout.manifests.files.some(file => isInside(file, path)) &&
          !otherPaths.some(other => isInside(other, path)),
      );
  return toRepositories(production, others, checkout, stage => [
    ...pathsOf(stage),
    ...inputsOf(stage),
  ]);
}

/**
 * The entries of `owns.repositories`, with one for each branch of the stages.
 *
 * @param others - an entry is limited to its branch if one of these has another
 */
function toRepositories(
  stages: PipelineStage[],
  others: PipelineStage[],
  checkout: Checkout,
  listPaths: (stage: PipelineStage) => string[],
) {
  return [...Map.groupBy(stages, it => it.branch).values()].map(group => {
    const paths = unique(group.flatMap(listPaths));
    const [{ branch }] = group;
    const outermost = paths.filter(
      path => !paths.some(it => it !== path && isInside(path, it)),
    );
    return {
      url: checkout.url,
      branches: others.some(it => it.branch !== branch) ? [branch] : undefined,
      paths: paths.includes('.') ? undefined : outermost,
    };
  });
}

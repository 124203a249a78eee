import { StepDefinition } from '@promotions/backstage-plugin-promotions-common';
import {
  hasTemplate,
  knownValues,
  renderKnown,
  repositoryKey,
  resolvedPath,
  stepValues,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { GeneratedPipeline, WHOLE_REPOSITORY } from '../generate/Needs';
import { parseStages } from '../generate/parseStages';
import { builtInKinds } from '../validate/builtInKinds';

const KUSTOMIZATION = '[Kk]ustomization*';

interface KnownStep {
  uses: string;
  config: Record<string, unknown>;
}

/** Adds the files that the steps write to the needs of their repositories. */
export function addWrittenPaths({ document, needs }: GeneratedPipeline): void {
  const stages = parseStages(document);
  const { name } = document.metadata;
  const writes = stages.flatMap(stage => {
    const known = knownValues(stage, { name, id: name, entityRef: name });
    const render = (steps: StepDefinition[]) =>
      [undefined, ...stage.targets].flatMap(target =>
        steps
          .filter(step =>
            stage.promotion.forEachTarget && steps === stage.promotion.steps
              ? target
              : step.target === target?.name,
          )
          .map(step => ({
            uses: step.uses,
            config: Object(
              renderKnown(step.with, stepValues(step, known, target)),
            ),
          })),
      );
    return [
      stage.promotion,
      ...(stage.promotionTasks ?? []),
      ...(stage.verification?.tasks ?? []),
    ]
      .flatMap(({ steps }) => writesOf(render(steps)))
      .map(write => ({ ...write, stage: stage.name }));
  });
  for (const { url } of needs.ofType('repository')) {
    const own = writes.filter(
      write => repositoryKey(write.url) === repositoryKey(url),
    );
    const paths = own.map(({ path }) => path);
    for (const { stage, path } of own) {
      // A step names the folder of an overlay, and not its kustomization.
      const named = path.endsWith(KUSTOMIZATION)
        ? resolvedPath(`${path}/..`)
        : path;
      needs.add({ type: 'destination', stage, url, path: named });
    }
    needs.add({
      type: 'repository',
      url,
      paths: stages.length > 0 ? paths : [WHOLE_REPOSITORY],
    });
  }
}

/** The paths that the steps write in the clones that they push or tag. */
function writesOf(steps: KnownStep[]) {
  const folderOf = ({ config }: KnownStep) =>
    resolvedPath(String(config.path ?? ''));
  const using = (...names: string[]) =>
    steps.filter(({ uses }) => names.includes(uses));
  const published = using('git-push', 'git-tag').map(folderOf);
  const clones = using('git-clone').map(step => ({
    url: String(step.config.url),
    folder: folderOf(step),
  }));
  const files = steps.flatMap(filesWrittenBy).map(resolvedPath);
  // A file belongs to the innermost clone.
  const innermost = clones.toSorted(
    (a, b) => b.folder.length - a.folder.length,
  );
  return clones
    .filter(({ folder }) => published.includes(folder))
    .flatMap(({ url, folder }) => {
      const paths = files.flatMap(file => {
        const owner = innermost.find(it => contains(it.folder, file));
        if (owner?.folder === folder) {
          return knownPart(file.slice(folder ? folder.length + 1 : 0));
        }
        return contains(knownPart(file), folder) ? WHOLE_REPOSITORY : [];
      });
      // Pushing or tagging a clone needs write access even if no step changes a file,
      // and a grant without paths is read-only.
      return (paths.length > 0 ? paths : [WHOLE_REPOSITORY]).map(path => ({
        url,
        path,
      }));
    });
}

function filesWrittenBy({ uses, config }: KnownStep): string[] {
  if (uses === 'kustomize-set-image') {
    return [`${config.path ?? '.'}/${KUSTOMIZATION}`];
  }
  const runner = builtInKinds().steps.get(uses) as StepRunner | undefined;
  const parsed = runner?.schema.config.safeParse(config).data ?? config;
  try {
    return runner?.files?.(parsed).writes?.map(String) ?? [];
  } catch {
    // `files` can throw if an unevaluated expression takes the place of a list or an
    // object. The paths are then unknown.
    return [WHOLE_REPOSITORY];
  }
}

/** The folders that precede the first expression. */
function knownPart(path: string): string {
  return hasTemplate(path)
    ? path.slice(0, path.indexOf('${{')).split('/').slice(0, -1).join('/')
    : path;
}

function contains(folder: string, path: string): boolean {
  return folder === '' || `${path}/`.startsWith(`${folder}/`);
}

import { CliError } from '../exitCodes';
import { namesProduction, rankOf, wordsOf } from '../generate/environmentNames';
import { toName } from '../generate/names';
import { Io } from '../io';
import { environmentIn, otherBranches } from './branches';
import { Checkout, gitIn } from './checkout';
import { lastSegment } from './chooseArtifact';
import { draftPipeline, Request } from './draftPipeline';
import { isPlaceholder } from './imageValues';
import { findLeftOut, IGNORED } from './leftOut';
import { joinPath } from './Manifests';
import { Draft, PipelineStage } from './pipeline';
import { Answer, Question } from './question';
import { proposeStages, toNamedStages } from './stages';
import { StageCheck, tryPipeline } from './trial/tryPipeline';

/** Each answer costs another search of the repository. */
const MAX_COMPLETED = 5;

/**
 * Drafts a pipeline, tries it, and accounts for the places that it leaves out.
 *
 * @throws Question or CliError if the trial disproves a stage
 */
export async function checkedPipeline(
  checkout: Checkout,
  request: Request,
  io: Io,
) {
  const { draft, repository, found, ...pipeline } = await draftOrQuestion(
    checkout,
    request,
  );
  const branches = await otherBranches(draft);
  assertProductionBranch(draft, branches);
  const checks = (await tryPipeline(draft, repository, io)).map(
    (check, index) => withDoubts(check, draft.stages[index], checkout),
  );
  const problems = checks.flatMap(({ status, reason }, index) =>
    status === 'disproven' ? `\n  ${draft.stages[index].name}: ${reason}` : [],
  );
  if (problems.length > 0) {
    const message = `The trial promotion failed, so nothing was written:${problems.join(
      '',
    )}\n`;
    const rest = draft.stages.filter(
      (_, i) => checks[i].status !== 'disproven',
    );
    // Otherwise another stage would become production.
    throw rest.at(-1)?.isProduction
      ? new Question(
          `${message}Correct those files, or leave their stages out.`,
          [{ stages: toNamedStages(rest) }],
        )
      : new CliError(
          'usage',
          `${message}Correct those files, or name others with --stage.`,
        );
  }

  const leftOut = await findLeftOut(draft, repository, found);
  if (leftOut.length > 0) {
    const lines = leftOut.map(
      ({ path, reason }) => `\n      ${path} ${reason}`,
    );
    pipeline.guesses.push(
      `These are left out, so they are neither promoted to nor protected. To add one, list all stages with --stage:${lines.join(
        '',
      )}`,
    );
  }
  if (branches.length > 0) {
    const reason = "is a branch with a stage's file";
    leftOut.push(...branches.map(path => ({ path, reason })));
    pipeline.guesses.push(
      `These branches have a stage's file, but are left out, so they are neither promoted to nor protected: ${branches.join(
        ', ',
      )}. If one is deployed, add a stage with that \`branch\` to the pipeline.`,
    );
  }
  return { ...pipeline, stages: draft.stages, checks, leftOut };
}

/** Stops at a production on the branch of another environment. */
function assertProductionBranch({ stages }: Draft, others: string[]) {
  // A trunk such as `develop` can have the folders of all environments.
  const isTrunk =
    stages.length > 1 && !others.some(it => namesProduction(wordsOf(it)));
  for (const stage of stages.filter(it => it.isProduction && !isTrunk)) {
    const word = environmentIn(stage.branch);
    const words = wordsOf(`${stage.branch} ${stage.fields[0].path}`);
    if (word && !namesProduction(words)) {
      const name = toName(
        word,
        stages.filter(it => it !== stage).map(it => it.name),
      );
      const renamed = stages.map(it => (it === stage ? { ...it, name } : it));
      throw new Question(
        `The stage ${stage.name} cannot be production, because its branch ${stage.branch} is named for ${word}.`,
        [{ stages: toNamedStages(renamed) }],
      );
    }
  }
}

/** Rendering proves nothing if the cluster gets other files than these. */
function withDoubts(
  check: StageCheck,
  stage: PipelineStage,
  { manifests }: Checkout,
): StageCheck {
  const { name, branch, fields, isProduction } = stage;
  const word = environmentIn(branch);
  const rank = rankOf(isProduction ? ['production'] : wordsOf(name));
  const tag = fields.map(it => it.tag).find(isPlaceholder);
  const override = manifests.inputs.find(
    ({ file, text }) =>
      fields.some(it =>
        file.startsWith(joinPath(it.file, '../.argocd-source')),
      ) && /image/i.test(text),
  );
  const doubts = [
    override &&
      `Argo CD applies ${override.file}, which can override the version`,
    word &&
      rank >= 0 &&
      rank !== rankOf([word]) &&
      `the branch ${branch} is named for ${word}, so ${name} may be deployed from another one`,
    tag &&
      `${tag} is a placeholder that CI or a controller fills in, and a promotion overwrites it`,
  ].filter(Boolean);
  const earlier = check.status === 'not-checked' ? [check.reason] : [];
  const reason = [...doubts, ...earlier].join('; ');
  return doubts.length > 0 && check.status !== 'disproven'
    ? { ...check, status: 'not-checked', reason }
    : check;
}

/** Proposes files with other extensions as stages, if no YAML file has the image. */
async function questionAboutTemplates(checkout: Checkout, request: Request) {
  const name = lastSegment(request.image ?? request.component);
  const pattern = `image: *["']?([^ ]*/)?${name.replaceAll('.', '\\.')}[:@]`;
  const paths = [checkout.folder, ':!*compose*', ...IGNORED];
  const found = await gitIn(checkout.root)(
    'grep',
    '-zlIE',
    pattern,
    '--',
    ...paths,
  );
  const files = found?.split('\0').filter(Boolean) ?? [];
  return request.stages.length === 0 &&
    files.length > 0 &&
    !files.some(file => checkout.manifests.files.includes(file))
    ? new Question(
        `Only files without a YAML extension have the image ${name}: ${files.join(
          ', ',
        )}.`,
        [{ stages: proposeStages(files, [], environmentIn(checkout.branch)) }],
      )
    : undefined;
}

/** Completes the likeliest images with their stages, so that one command decides. */
async function draftOrQuestion(checkout: Checkout, request: Request) {
  const complete = (answer: Answer, index: number): Answer => {
    try {
      if (answer.image && index < MAX_COMPLETED) {
        draftPipeline(checkout, { ...request, ...answer });
      }
      return answer;
    } catch (error) {
      return error instanceof Question
        ? { ...answer, ...error.answers[0] }
        : answer;
    }
  };
  try {
    return draftPipeline(checkout, request);
  } catch (error) {
    const question = error instanceof Question ? error : undefined;
    const templates = await questionAboutTemplates(checkout, request);
    const answers = question?.answers.map(complete) ?? [];
    throw templates
      ? new Question(templates.message, [...templates.answers, ...answers])
      : (question && new Question(question.message, answers)) ?? error;
  }
}

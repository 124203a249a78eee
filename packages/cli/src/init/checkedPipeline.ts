import { CliError } from '../exitCodes';
import { Io } from '../io';
import { Checkout } from './checkout';
import { draftPipeline, Request } from './draftPipeline';
import { findLeftOut } from './leftOut';
import { Answer, Question } from './question';
import { toNamedStages } from './stages';
import { tryPipeline } from './trial/tryPipeline';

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
  const { draft, repository, found, ...pipeline } = draftOrQuestion(
    checkout,
    request,
  );
  const checks = await tryPipeline(draft, repository, io);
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
  return { ...pipeline, stages: draft.stages, checks, leftOut };
}

/** Completes the likeliest images with their stages, so that one command decides. */
function draftOrQuestion(checkout: Checkout, request: Request) {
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
    throw error instanceof Question
      ? new Question(error.message, error.answers.map(complete))
      : error;
  }
}

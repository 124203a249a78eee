import { namesProduction, wordsOf } from '../generate/environmentNames';
import { toName } from '../generate/names';
import { Io } from '../io';
import { environmentIn, otherBranches } from './branches';
import { draftPipeline } from './draftPipeline';
import { findLeftOut } from './leftOut';
import { Draft, Request, Stage } from './model';
import { Answer, isExact, Question, toDoubt } from './question';
import { tryPipeline } from './trial/tryPipeline';

/**
 * Drafts a pipeline, tries it, and accounts for the places that it leaves out.
 *
 * @throws Question if there is a doubt, or the trial disproves a stage
 */
export async function checkedPipeline(request: Request, io: Io) {
  const { document, draft, places, warnings, propose } = draftPipeline(request);
  const { stages, named, guesses } = draft;
  const branches = await otherBranches(draft);
  assertProductionBranch(draft, branches, propose);
  const leftOut = [...(await findLeftOut(places, draft)), ...branches];
  const lines = leftOut.map(it => `\n      ${it.path} ${it.reason}`).join('');
  if (
    named.length === 0 &&
    !stages.some(it => it.isProduction) &&
    leftOut.some(it => namesProduction(wordsOf(it.path)))
  ) {
    throw new Question(
      `No stage is production, and these are left out:${lines}`,
      [propose(stages)],
    );
  }
  if (lines) {
    guesses.add(
      `These are left out, so they are neither promoted to nor protected. To add a path, list all stages with --stage. To add a branch, copy a stage and set its \`branch\`:${lines}`,
    );
  }
  const checks = await tryPipeline(draft, io);
  const tried = stages.map((stage, index) => ({ ...stage, ...checks[index] }));
  const failed = tried.filter(it => it.status === 'disproven');
  const rest = tried.filter(it => !failed.includes(it));
  if (failed.length > 0) {
    const problems = failed.map(it => `  ${it.name}: ${it.reason}\n`).join('');
    throw new Question(
      `The trial promotion failed, so nothing was written:\n${problems}Correct those files, or name others with --stage.`,
      // Offer the stages that passed only if they still end in production. Otherwise,
      // an earlier stage would become production by being last.
      rest.at(-1)?.isProduction ? [propose(rest)] : [],
    );
  }
  const unpinned = checks.flatMap(it => it.unpinned ?? []);
  const [doubt] = toDoubt('A promotion loses the digest of', unpinned, false);
  if (doubt && !isExact(request)) {
    const answer = propose(stages, 'image');
    answer.warnings.push(doubt.message);
    throw new Question(doubt.message, [answer]);
  }
  warnings.push(...(doubt ? [doubt.message] : []));
  return { document, draft, checks, leftOut, warnings };
}

/**
 * Throws a `Question` if a production stage uses a branch that is named for another
 * environment, such as `develop`.
 */
function assertProductionBranch(
  { stages }: Draft,
  others: { path: string }[],
  propose: (stages: Stage[]) => Answer,
) {
  // A trunk such as `develop` can have the folders of all environments.
  const isTrunk =
    stages.length > 1 && !others.some(it => namesProduction(wordsOf(it.path)));
  for (const stage of stages.filter(it => it.isProduction && !isTrunk)) {
    const word = environmentIn(stage.branch);
    const words = wordsOf(`${stage.branch} ${stage.fields[0].path}`);
    if (word && !namesProduction(words)) {
      const taken = stages.filter(it => it !== stage).map(it => it.name);
      const name = toName(word, taken);
      const renamed = stages.map(it => (it === stage ? { ...it, name } : it));
      throw new Question(
        `The stage ${stage.name} cannot be production, because its branch ${stage.branch} is named for ${word}.`,
        [propose(renamed)],
      );
    }
  }
}
